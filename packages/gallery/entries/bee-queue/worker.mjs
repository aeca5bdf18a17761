// Starts a worker, adds a job and checks that the worker picks it up.
import { setTimeout as sleep } from 'node:timers/promises';
import { always } from 'barksim/inside';
import Queue from 'bee-queue';

const queue = new Queue('mails', { redis: { host: 'redis' }, getEvents: false });
queue.on('error', (error) => console.log(`bee-queue reports: ${error.message}`));
// If the first connection fails, bee-queue causes an unhandled rejection. That's a different bug, so exit quietly.
const giveUp = () => process.exit(0);
process.on('unhandledRejection', giveUp);
await queue.ready().catch(giveUp);
process.off('unhandledRejection', giveUp);

// Simulate the rest of the service starting up.
await sleep(1000);
console.log('tells bee-queue to process jobs');
queue.process(async () => console.log('processes the job'));

await sleep(1000);
await queue.createJob({}).save().catch(giveUp);
console.log('adds a job over a working connection');
await sleep(7000);
const { waiting } = await queue.checkHealth().catch(giveUp);
always(waiting === 0, 'an idle worker takes a job', 'the job is still waiting after 7 seconds');
