// Three versions of the queue have one bug each. They share one control.
import { eventually, nodeProcess, stub } from 'barksim';
import { SAVES_FILES, scenario } from '../lib/scenarios.mjs';

const withQueue = (name, queue) =>
  scenario(name, {
    nodes: {
      queue: nodeProcess(queue, SAVES_FILES),
      worker: [2, nodeProcess('queue/worker.mjs')],
      producer: stub('queue/producer.mjs'),
    },
    duration: '30s',
    checks: [
      eventually('every accepted job is done', ({ producer }) => {
        const [id] = producer.state.exposed.open;
        return id === undefined || `job ${id} is not done`;
      }),
    ],
  });

export const [first, second, third] = [1, 2, 3].map((n) => withQueue(`queue-${n}`, `queue/queue-${n}.mjs`));
export const control = withQueue('queue-fixed', 'queue/queue.fixed.mjs');
