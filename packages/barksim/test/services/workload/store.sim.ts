/** Scenarios with a workload. This file runs again inside each of their runs. */
import assert from 'node:assert/strict';
import http from 'node:http';
import { json } from 'node:stream/consumers';
import { defineScenario, type ScenarioOptions } from '@barksim/authoring';
import { attempt } from '@barksim/processes/inside';
import { nodeProcess, type StepContext } from '@barksim/services';

const request = (route: string, body = ''): Promise<http.IncomingMessage> =>
  new Promise((resolve, reject) =>
    http.request(`http://store${route}`, { method: 'POST' }, resolve).on('error', reject).end(body),
  );
const call = async (route: string, body?: string): Promise<any> =>
  attempt(async () => json(await request(route, body)));

const added: string[] = [];
const counts = new Set<number>();
let turn = 0;

async function add({ id }: StepContext): Promise<void> {
  await call('/add', id);
  added.push(id);
}

async function allAreReady(): Promise<void> {
  const ready = await call('/ready');
  for (const id of added) assert(ready.includes(id), `${id} is not ready`);
}

export function store(name: string, options: Partial<ScenarioOptions<any, any>>, env: Record<string, string> = {}) {
  const nodes = { store: nodeProcess('test/services/workload/store.mjs', { env }) };
  return defineScenario({ name, nodes, faults: [], test: { steps: 4 }, workload: { add }, ...options });
}

export const healthy = store('healthy', {
  faults: ['pause', 'partition', 'connection-reset'],
  setup: () => call('/add', 'first'),
  finalCheck: async () => assert((await call('/ready')).includes('first')),
});

export const slow = store('slow', { finalCheck: allAreReady }, { DELAY_MILLIS: '40000' });
export const tooSlow = store('too-slow', { finalCheck: allAreReady, recoversWithin: '20s' }, { DELAY_MILLIS: '40000' });
export const stuck = store('stuck', { finalCheck: allAreReady }, { DELAY_MILLIS: 'Infinity' });
export const busySetup = store('busy-setup', {
  recoversWithin: '3m',
  async setup() {
    for (let tick = 0; tick < 600; tick += 1) await new Promise((resolve) => setTimeout(resolve, 100));
  },
});
export const endless = store('endless', { finalCheck: () => new Promise(() => {}) });

/** A lost reply leaves an item that the client does not know. */
async function onlyAddedAreReady(): Promise<void> {
  assert.deepEqual(await call('/ready'), added);
}
export const unconfirmed = store('unconfirmed', { finalCheck: onlyAddedAreReady, recoversWithin: '1s' });
export const slowAndUnconfirmed = store(
  'slow-and-unconfirmed',
  { finalCheck: onlyAddedAreReady, recoversWithin: '50s' },
  { DELAY_MILLIS: '30000' },
);

/** Takes a reply after more than a second for a failure. */
async function addInTime({ id }: StepContext): Promise<void> {
  const startMillis = Date.now();
  await call('/add', id);
  if (Date.now() - startMillis <= 1_000) added.push(id);
}
const IMPATIENT = { workload: { add: addInTime }, finalCheck: onlyAddedAreReady, recoversWithin: '1s' } as const;
export const impatient = store('impatient', IMPATIENT);
export const impatientUnderAims = store('impatient-under-aims', { ...IMPATIENT, faults: ['call-fault'] });

async function count(): Promise<void> {
  const value = await call('/count');
  assert(!counts.has(value), `${value} is given twice`);
  counts.add(value);
}
export const racy = store('racy', { workload: { add, count }, test: { steps: 12 } }, { RACE: '1' });

export const hanging = store('hanging', {
  workload: { maybeHang: () => ((turn += 1) === 1 ? new Promise(() => {}) : call('/ready')) },
});
export const hangingAndWrong = store('hanging-and-wrong', {
  workload: { hang: () => new Promise(() => {}) },
  finalCheck: () => 'an item is missing',
});
const unansweredCheck = {
  faults: [{ kind: 'pause', nodes: [0], at: 0, until: 100_000 }],
  finalCheck: () => call('/hang'),
} as const;
export const unanswered = store('unanswered', unansweredCheck);
export const knownUnanswered = store('known-unanswered', {
  ...unansweredCheck,
  rules: {
    accept: {
      'process/answers: store does not answer POST /hang': 'known',
      'steps/end: the final check never ends': 'known',
    },
  },
});
export const unavailable = store('unavailable', {
  workload: {
    add,
    wrongPort: () => fetch('http://store:81'),
    wrongPath: () => request('/unknown'),
    nothing: ({ random }) => random.pick([]),
  },
  rules: { disable: ['requests/succeed'] },
});
export const misspelled = store('misspelled', { workload: { read: async () => (await call('/ready')).items.length } });
export const unwrapped = store('unwrapped', { workload: { add: () => request('/add') } });
export const wrapped = store('wrapped', {});
export const rewrapped = store('rewrapped', {
  workload: { add: () => fetch('http://store/add').catch((cause) => Promise.reject(new Error('no store', { cause }))) },
});
export const fetching = store('fetching', { workload: { add: async () => (await fetch('http://store/add')).text() } });
export const impatientFetch = store('impatient-fetch', {
  workload: { add: () => fetch('http://store/add', { signal: AbortSignal.timeout(100) }) },
});
export const undecodable = store('undecodable', {
  workload: { add: async () => (await fetch('http://store/gzip')).text() },
});
export const excusing = store('excusing', {
  workload: { add: () => attempt(async () => Promise.reject(new Error(`${(await request('/missing')).statusCode}`))) },
});
export const assertingInAttempt = store('asserting-in-attempt', {
  workload: { add: () => attempt(async () => assert.equal((await request('/missing')).statusCode, 200)) },
});
export const rejecting = store('rejecting', {
  workload: { add: () => void Promise.reject(new Error('nobody waits')) },
});
export const withEnvironment = store('with-environment', {
  test: { steps: 4, env: { COLOR: 'red' } },
  workload: { add },
  setup: () => assert.deepEqual([process.env['COLOR'], process.env['VITEST']], ['red', undefined]),
});
export const notReady = defineScenario({
  name: 'not-ready',
  nodes: { store: nodeProcess('test/services/workload/store.mjs', { ready: 'http://localhost/unknown' }) },
  workload: { add },
});
export const readyElsewhere = defineScenario({
  name: 'ready-elsewhere',
  nodes: { store: nodeProcess('test/services/workload/store.mjs', { ready: 8080 }) },
  workload: { add },
  recoversWithin: '1s',
});
export const warming = defineScenario({
  name: 'warming',
  nodes: {
    store: nodeProcess('test/services/workload/store.mjs', {
      env: { WARMS_MILLIS: '20000' },
      ready: 'http://localhost/ready',
    }),
  },
  setup: async () => assert.equal((await request('/add')).statusCode, 200),
});
export const fragile = store('fragile', { faults: ['kill'], test: { steps: 10 } }, { FRAGILE: '1' });
export const listOfResults = store('list-of-results', { finalCheck: async () => [true, false], recoversWithin: '1s' });
export const quitting = store(
  'quitting',
  { test: { steps: 30, clients: 1 }, workload: { count: () => call('/count') } },
  { LAST_COUNT: '14' },
);
export const badSetup = store('bad-setup', { setup: () => fetch('http://store:81') });
export const nullStep = store('null-step', { workload: { add: (context) => add(context).then(() => null) } });
export const falseStep = store('false-step', { workload: { add: (context) => add(context).then(() => false) } });
export const lastResponse = store('last-response', { finalCheck: () => request('/ready') });
export const counting = store('counting', { finalCheck: async () => 0 });
export const falseCheck = store('false-check', { finalCheck: () => false, recoversWithin: '1s' });
export const renamed = store(`renamed-${process.argv.length}-${process.pid}`, {});

export const earlyFaults = defineScenario({
  name: 'early-faults',
  nodes: { store: nodeProcess('test/services/workload/store.mjs') },
  faults: [
    { kind: 'pause', nodes: ['store'], at: 0, until: 1_000_000 },
    { kind: 'restart', nodes: ['store'], at: 2_000_000 },
  ],
  setup() {},
});
export const twoHangs = store('two-hangs', {
  faults: unansweredCheck.faults,
  workload: { first: () => new Promise(() => {}), second: () => new Promise(() => {}) },
  rules: { accept: { 'steps/end: the step first never ends': 'known' } },
});
