/** A client sends jobs in bursts. Two workers take 10 ms per job, and the third takes 40 ms. */
import { always, defineScenario, eventually, MILLISECOND, program, type Micros, type Node, type NodeId } from 'barksim';
import { pool, type Message } from './pool.ts';

function startJob({ jobs }: { jobs: string[] }, node: Node<Message>): void {
  if (jobs.length === 0) return;
  node.probe.note(`starts ${jobs[0]}`);
  node.after(node.name === 'worker3' ? '40ms' : '10ms', 'finishJob');
}

const worker = program({
  start: (_node: Node<Message>) => ({ jobs: [] as string[] }),
  on: {
    job(state, { job }, _pool, node) {
      state.jobs.push(job);
      if (state.jobs.length === 1) startJob(state, node);
    },
  },
  timers: {
    finishJob(state, node) {
      node.send(node.find('pool'), { type: 'done', job: state.jobs.shift()! });
      startJob(state, node);
    },
  },
});

interface ClientState {
  count: number;
  /** When each unanswered job was sent. */
  sentAt: Record<string, Micros>;
  last: { job: string; answer: string; millis: number };
}

function hearAnswer(state: ClientState, { type, job }: Message, _pool: NodeId, node: Node<Message>): void {
  const millis = Math.floor((node.clock.monotonic() - state.sentAt[job]!) / MILLISECOND);
  delete state.sentAt[job];
  state.last = { job, answer: type, millis };
  node.probe.note(`hears '${type}' for ${job} after ${millis} ms`);
}

/** Creates a client that sends bursts of up to `maxJobs` jobs, with a pause after each burst. */
const createClient = (maxJobs: number, pauseMillis: readonly [min: number, max: number]) =>
  program<ClientState, Message>({
    start(node: Node<Message>): ClientState {
      node.after('1ms', 'burst');
      return { count: 0, sentAt: {}, last: { job: '', answer: '', millis: 0 } };
    },
    timers: {
      burst(state, node) {
        if (node.clock.monotonic() > 250 * MILLISECOND) return;
        const first = state.count + 1;
        state.count += node.random.int(2, maxJobs);
        node.probe.note(`sends jobs ${first} to ${state.count}`);
        for (let number = first; number <= state.count; number += 1) {
          const job = `job ${number}`;
          state.sentAt[job] = node.clock.monotonic();
          node.send(node.find('pool'), { type: 'job', job });
        }
        node.after(node.random.int(...pauseMillis) * MILLISECOND, 'burst');
      },
    },
    on: { done: hearAnswer, busy: hearAnswer },
  });

export default defineScenario({
  name: 'worker-pool',
  duration: '400ms',
  nodes: { pool, worker: [3, worker], client: createClient(20, [20, 200]) },
  faults: { kinds: [], orderedMessages: true },
  checks: [
    always('no job is done twice', (_nodes, { node, view, memory }) => {
      const message = view.handled as Message | undefined;
      if (message?.type !== 'job' || node?.name.startsWith('worker') !== true) return true;
      const { job } = message;
      const other = memory.get(job) as string | undefined;
      memory.set(job, node.name);
      return other === undefined || `${node.name} got ${job}, which had already gone to ${other}`;
    }),
    always('each answer is true', (_nodes, { node, view, memory }) => {
      if (view.handledFrom < 0) return true;
      const { type, job } = view.handled as Message;
      const facts: string[] = [...(memory.get(job) ?? []), `${node!.name} ${type}`];
      memory.set(job, facts);
      const answers = facts.filter((fact) => fact.startsWith('client'));
      const worker = facts.find((fact) => fact.startsWith('worker'));
      if (answers.length > 1) return `the client got a second answer to ${job}`;
      if (answers[0] === 'client busy') return worker === undefined || `the pool rejected ${job}, but a worker got it`;
      return answers.length === 0 || facts.includes('pool done') || `the pool reported unfinished ${job} as done`;
    }),
    always('each answer comes within 100 ms', ({ client }) => {
      const { job, millis } = client.state.last;
      return millis < 100 || `the client waited ${millis} ms for an answer to ${job}`;
    }),
    eventually('each job has an answer', ({ client }) => {
      const [job] = Object.keys(client.state.sentAt);
      return job === undefined || `the client is still waiting for an answer to ${job}`;
    }),
  ],
});

/** With small bursts, there is no need to refuse a job. */
export const smallBursts = defineScenario({
  name: 'worker-pool-with-small-bursts',
  duration: '400ms',
  nodes: { pool, worker: [3, worker], client: createClient(10, [100, 200]) },
  faults: { kinds: [], orderedMessages: true },
  checks: [
    always('ten jobs are not too many', ({ client }) => {
      const { job, answer } = client.state.last;
      return answer !== 'busy' || `the pool rejected ${job}, although it had at most ten jobs`;
    }),
  ],
});
