/** A pool of workers. A client sends it jobs, sometimes many at once. */
import { program, type Node, type NodeId } from 'barksim';

/**
 * `job` goes from the client to the pool, and from the pool to a worker. `done` travels back the same way. The pool
 * sends `busy` to reject a job.
 */
export interface Message {
  type: 'job' | 'done' | 'busy';
  /** The job's name, such as `job 7`. */
  job: string;
}

interface State {
  /** Unassigned jobs, oldest first. */
  waiting: string[];
  /** Idle workers. */
  free: NodeId[];
}

/** Runs whenever a job arrives or a worker finishes one. */
function giveJobs(state: State, node: Node<Message>): void {
  // HOLE 1: every job goes straight to a random worker, even a busy one. Can you do better?
  //| for (const job of state.waiting) node.send(node.random.pick(node.group('worker')), { type: 'job', job });
  //| state.waiting = [];
  while (state.waiting.length > 0 && state.free.length > 0) {
    node.send(state.free.shift()!, { type: 'job', job: state.waiting.shift()! });
  }
  // END 1
}

export const pool = program({
  start: (node: Node<Message>): State => ({ waiting: [], free: [...node.group('worker')] }),
  on: {
    job(state, { job }, client, node) {
      // HOLE 2: the pool accepts every job. What if there are more than the workers can handle?
      //| state.waiting.push(job);
      if (state.waiting.length < 10) state.waiting.push(job);
      else node.send(client, { type: 'busy', job });
      // END 2
      giveJobs(state, node);
    },
    done(state, { job }, worker, node) {
      node.send(node.find('client'), { type: 'done', job });
      // HOLE 3: the worker is free again.
      state.free.push(worker);
      // END 3
      giveJobs(state, node);
    },
  },
});
