import { Queue, QueueEvents, Worker } from 'bullmq';
import { serve } from '../../shared/serve.mjs';

const options = { connection: { host: 'redis' } };
const queue = new Queue('words', options);
const events = new QueueEvents('words', options);
new Worker('words', async () => 'fine', options).on('error', console.error);

serve(async () => {
  const job = await queue.add('word', {});
  return job.waitUntilFinished(events, 1500);
});
