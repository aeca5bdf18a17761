// A job queue. A worker leases a job, and the job becomes ready again if the worker does not complete it in time.
import { randomUUID } from 'node:crypto';
import { load, save } from '../lib/json-file.mjs';
import { serve } from '../lib/serve.mjs';

const LEASE_MILLIS = 3000;

const jobs = load('jobs.json', {});
const store = () => save('jobs.json', jobs);

function expireLater(job) {
  setTimeout(() => {
    if (job.state === 'leased') job.state = 'ready';
  }, LEASE_MILLIS);
}

for (const job of Object.values(jobs)) if (job.state === 'leased') expireLater(job);

serve({
  'GET /jobs': () => [200, jobs],
  'PUT /jobs/:id': ({ id }) => {
    jobs[id] ??= { id, state: 'ready' };
    store();
    return [201];
  },
  'POST /leases': () => {
    const job = Object.values(jobs).find(({ state }) => state === 'ready');
    if (job === undefined) return [204];
    Object.assign(job, { state: 'leased', token: randomUUID() });
    expireLater(job);
    store();
    return [200, job];
  },
  'PUT /jobs/:id/result': ({ id, body }) => {
    const job = jobs[id];
    if (job === undefined) return [404];
    if (job.token !== body.token) return [409];
    Object.assign(job, { state: 'done', result: body.result });
    store();
    return [204];
  },
});
