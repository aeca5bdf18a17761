// Starts a worker, and later adds a job. A job that is saved must be taken from the queue.
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import Queue from 'bee-queue';

const queue = new Queue('mails', { redis: { host: 'redis' }, getEvents: false });
queue.on('error', (error) => console.log(`bee-queue reports: ${error.message}`));
// bee-queue has an unhandled rejection if its first connection fails. This entry is about what happens later.
const giveUp = () => process.exit(0);
process.on('unhandledRejection', giveUp);
await queue.ready().catch(giveUp);
process.off('unhandledRejection', giveUp);

// The rest of the service starts.
await sleep(1000);
console.log('tells bee-queue to process jobs');
queue.process(async () => console.log('processes the job'));

await sleep(1000);
await queue.createJob({}).save().catch(giveUp);
console.log('has a working connection, and has added a job');
await sleep(7000);
const { waiting } = await queue.checkHealth().catch(giveUp);
always(waiting === 0, 'an idle worker takes a job', 'the job still waits after 7 seconds');
