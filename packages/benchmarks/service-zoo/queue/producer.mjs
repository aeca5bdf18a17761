// Submits six jobs and keeps polling their status.
import { setTimeout as sleep } from 'node:timers/promises';
import { always, expose } from 'barksim/inside';
import { ask, newId } from '../lib/user.mjs';

const accepted = [];
const results = new Map();
expose('open', () => accepted.filter((id) => !results.has(id)));

function check(id, job) {
  always(job !== undefined, 'accepted jobs are kept', `job ${id} is gone`);
  if (job?.state !== 'done') return;
  if (!results.has(id)) results.set(id, job.result);
  always(results.get(id) === job.result, 'a result never changes', `"${results.get(id)}" became "${job.result}"`);
}

for (;;) {
  if (accepted.length < 6) {
    const id = newId();
    await ask('PUT', `http://queue/jobs/${id}`);
    accepted.push(id);
  }
  const { body: jobs } = await ask('GET', 'http://queue/jobs');
  for (const id of accepted) check(id, jobs[id]);
  await sleep(1000);
}
