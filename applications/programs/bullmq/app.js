import { always } from 'barksim/inside';
import { FlowProducer, QueueEvents, Worker } from 'bullmq';
import { serveGracefully } from '../../shared/serve.mjs';

const options = { connection: { host: 'db', port: Number(process.env.DATABASE_PORT), socketTimeout: 15_000 } };
const report = (error) => console.log(`bullmq: ${error.message}`);
const flows = new FlowProducer(options).on('error', report);
const events = new QueueEvents('sums', options).on('error', report);

async function square({ data, attemptsMade }) {
  if (data.number === 1 && attemptsMade === 0) throw new Error('the first attempt fails');
  return data.number ** 2;
}

async function sum(job) {
  const squares = Object.values(await job.getChildrenValues());
  always(squares.length === 3, 'a parent runs after its children', `${squares.length} of 3 have ended`);
  return squares.reduce((total, each) => total + each, 0);
}

new Worker('squares', square, { ...options, concurrency: 3 }).on('error', report);
new Worker('sums', sum, options).on('error', report);

serveGracefully(async () => {
  const opts = { attempts: 5, backoff: 200 };
  const children = [1, 2, 3].map((number) => ({ name: 'square', queueName: 'squares', data: { number }, opts }));
  const { job } = await flows.add({ name: 'sum', queueName: 'sums', children });
  return (await job.waitUntilFinished(events, 1500)) === 14 ? 'fine' : 'a wrong sum';
});
