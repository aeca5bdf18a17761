import { execFileSync } from 'node:child_process';
import { defineScenario, observer, program } from '@barksim/authoring';
import { failureOf, runSeed, type Fault, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { describeError, firstSeeds, replayFailure, runCampaign, shrinkFailure } from '../src/index.ts';
import { diagnose } from '../src/verify/diagnose.ts';

const CATALOG = new URL('support/leaky-catalog.mjs', import.meta.url).href;

const { findScenario, LEAKS } = (await import(CATALOG)) as {
  findScenario(name: string): Scenario;
  LEAKS: readonly string[];
};

/** Returns the error or violation of a strict run. */
function strictRun(leak: string, handlers: 'direct' | 'immer' = 'direct'): string {
  try {
    return runSeed(findScenario(`leak/${leak}`), '1', { strict: true, handlers }).violations[0]?.seen ?? 'nothing';
  } catch (error) {
    return describeError(error);
  }
}

const TICK = String.raw`in n1's timer handler for 'Tick', event \d+ at 0\.\d+s`;
const HANDED = "passed it to barksim in event 1, in 'Value'";

/** Forbidden calls, and the replacement that the error suggests. */
const CALLS: Record<string, [call: string, instead: string]> = {
  'Date.now': ['Date.now', 'node.clock.wall()'],
  'new Date': ['Date', 'node.clock.wall()'],
  'performance.now': ['performance.now', 'node.clock.wall()'],
  'performance.timeOrigin': ['performance.timeOrigin', 'node.clock.wall()'],
  'process.hrtime.bigint': ['process.hrtime.bigint', 'node.clock.wall()'],
  'Math.random': ['Math.random', 'node.random'],
  'sort with a random comparator': ['Math.random', 'node.random'],
  'crypto.randomUUID': ['crypto.randomUUID', 'node.random'],
  'node:crypto': ['crypto.randomBytes', 'node.random'],
  setTimeout: ['setTimeout', 'node.after()'],
  'node:timers': ['timers.setImmediate', 'node.after()'],
  queueMicrotask: ['queueMicrotask', 'before they return'],
  'process.nextTick': ['process.nextTick', 'before they return'],
  'Promise.then': ['Promise.then', 'before they return'],
  'process.env': ['process.env', "the node's options"],
  'process.pid': ['process.pid', "the node's options"],
  'process.memoryUsage': ['process.memoryUsage', "the node's options"],
  Intl: ['Intl', '< and > to compare strings'],
  localeCompare: ['String.localeCompare', '< and > to compare strings'],
  'Number.toLocaleString': ['Number.toLocaleString', '< and > to compare strings'],
  WeakRef: ['WeakRef', 'garbage collection timing differs'],
  SharedArrayBuffer: ['SharedArrayBuffer', 'a run is single-threaded'],
  'Math.sin': ['Math.sin', 'integers and lookup tables'],
  'node:fs': ['fs.readFileSync', 'node.disk'],
  'node:os': ['os.hostname', "the node's options"],
  'node:net': ['net.connect', 'node.send()'],
  fetch: ['fetch', 'node.send()'],
};

/** Other node contract violations, and the error that each one produces. */
const CONTRACT_ERRORS: Record<string, RegExp> = {
  'async handler':
    /^ContractError: in n1's timer handler for 'Tick', event 1 .* returned \[object Promise\]: expected nothing/,
  'async helper that nobody waits for': new RegExp(
    `^ContractError: ${TICK}, at leaky-catalog.*: a handler created a promise: handlers must be synchronous`,
  ),
  'a message changed after it was sent': new RegExp(
    String.raw`^TypeError: Cannot add property 1.*\(n1 \(leaky\) changed value of what it passed to barksim: ` +
      String.raw`n1 ${HANDED}; expected it to change a copy\)$`,
  ),
  'a received message changed': new RegExp(
    String.raw`\(n\d \(leaky\) changed value of the message or timer that it handled: n\d ${HANDED}`,
  ),
  'a message that a state shares': new RegExp(
    String.raw`\(n1 \(leaky\) changed .*list of state: n1 ${HANDED}; expected it to change a copy\)$`,
  ),
  'a state that two nodes share':
    /\(n1 \(leaky\) changed shared.list of state: state.shared of n2 is the same object as state.shared of n1; /,
  'options that two nodes share':
    /\(n1 \(leaky\) changed options.seen of state: it is part of the options that n1 was booted with; /,
  'a getter in a state': /^ContractError: value in the state of n\d \(leaky\) is a getter: expected plain data$/,
  'a class in a state': /^ContractError: in n1 \(leaky\), state.value is a URL: expected plain data/,
};

describe('a strict run detects', () => {
  it.each(Object.entries(CALLS))('%s', (leak, [call, instead]) => {
    const error = strictRun(leak);
    expect(error).toMatch(new RegExp(`^ContractError: ${TICK}, at leaky-catalog.mjs:\\d+: `));
    expect(error).toContain(`: ${call} was called during a run. Instead, use `);
    expect(error).toContain(instead);
  });

  it.each(Object.entries(CONTRACT_ERRORS))('%s', (leak, expected) => {
    expect(strictRun(leak)).toMatch(expected);
  });

  it('a state that two runs share', () => {
    expect(strictRun('a state that two runs share')).toBe('nothing');
    expect(strictRun('a state that two runs share')).toContain(
      '(n1 (leaky) changed runs of state: state.runs of n1 is the same object as one that n1 had in its state in an ' +
        'earlier run: a module or closure holds on to it; ',
    );
  });
});

it('a campaign reports a default object shared between nodes as a reproducible failure', async () => {
  const DEFAULTS = { list: [] as number[] };
  const appender = program({
    start(node) {
      node.after('50ms', 'tick');
      return { ...DEFAULTS };
    },
    timers: { tick: (state) => void state.list.push(1) },
  });
  const scenario = defineScenario({ name: 'defaults', nodes: { n: [2, appender] }, faults: ['crash'] });
  const { failures, nondeterministic } = await runCampaign({ scenario, seeds: firstSeeds(3) });
  expect(nondeterministic).toEqual([]);
  expect(failures).toMatchObject([
    { failure: { options: { strict: true }, violation: { seen: expect.stringContaining('is the same object as') } } },
  ]);
});

it('a replay reproduces a mutation of an object that is only frozen on the second run', () => {
  function load(): Scenario {
    const list: number[] = [];
    const appender = program({
      start: (node) => ({ list, timer: node.after('50ms', 'tick') }),
      timers: { tick: (state) => void state.list.push(1) },
    });
    return defineScenario({ name: 'module', nodes: { appender }, faults: [] });
  }
  const scenario = load();
  runSeed(scenario, '0', { strict: true });
  const failure = failureOf(scenario, runSeed(scenario, '0', { strict: true }))!;
  expect(replayFailure(load(), failure).outcome).toBe('reproduced');
});

/** Nondeterminism that only a second run reveals: what the run depends on, and the first difference. */
const DEPENDENCES: Record<string, [dependsOn: string, summary: RegExp, path: string]> = {
  'a module-level counter': [
    'earlier runs',
    /n1 \(leaky\) handled the same timer in the same state with a different result$/,
    '[0].data.value',
  ],
  'a module-level cache': ['earlier runs', /n1 \(leaky\) handled the same timer in the same state/, '[0].data.value'],
  'the order of a collection that a module keeps': [
    'earlier runs',
    /n1 \(leaky\) handled the same timer in the same state/,
    '[0].data.value[0]',
  ],
  'the time at which a module was loaded': [
    'when it runs',
    /n1 \(leaky\) handled the same timer in the same state/,
    '[0].data.value',
  ],
  'the time zone in which a module was loaded': [
    'the environment',
    /n1 \(leaky\) handled the same timer in the same state/,
    '[0].data.value',
  ],
  'a state that a module changes later': ['aliasing', /diverge at event \d+/, '[0]'],
};

describe('`diagnose` finds the cause of', () => {
  it.each(Object.entries(DEPENDENCES))('%s', SLOW, (leak, [dependsOn, summary, path]) => {
    const mismatch = { seed: '1', isInChildProcess: false };
    const { dependence, divergence } = diagnose(findScenario(`leak/${leak}`), CATALOG, mismatch, {}, ['2', '1']);
    expect(dependence).toBe(dependsOn);
    expect(divergence.summary).toMatch(summary);
    expect(divergence.differences![0]?.path).toBe(path);
    expect(divergence.node).toMatchObject({ program: 'leaky' });
  });
});

const CAPTURED_CALLS = ['Date.now', 'Math.random'];

it.each(CAPTURED_CALLS)('strict campaigns detect a reference to %s that a module has stored', SLOW, (call) => {
  const worker = new URL('../dist/seeds/worker.js', import.meta.url).href;
  const task = {
    catalogUrl: CATALOG,
    scenario: `leak/captured ${call}`,
    seeds: ['1'],
    options: { strict: true },
    bail: false,
  };
  const program = `
    const { default: run } = await import('${worker}');
    const task = { ...${JSON.stringify(task)}, watchdog: new Int32Array(3), phase: new Int32Array(3) };
    process.stdout.write(JSON.stringify(await run(task).catch(String)));`;
  // Use a child process, because traps are permanent and must be set before the catalog is imported.
  const output = execFileSync(process.execPath, ['--input-type=module', '-e', program], { encoding: 'utf8' });
  expect(output).toContain(`${call} was called during a run. Instead, use `);
  expect(output).toContain(CALLS[call]![1]);
  expect(output).toMatch(new RegExp(`${TICK}, at leaky-catalog.mjs:\\d+: `));
});

it('these tests cover every scenario in the catalog', () => {
  const found = [
    ...Object.keys(CALLS),
    ...CAPTURED_CALLS.map((call) => `captured ${call}`),
    ...Object.keys(CONTRACT_ERRORS),
    'a state that two runs share',
    ...Object.keys(DEPENDENCES),
  ];
  expect([...LEAKS].sort()).toEqual(found.sort());
});

/** Returns a scenario whose nodes share a default after restarting. Each call starts fresh, like a new process. */
function sharingAfterRestart(): Scenario {
  const EMPTY = { votes: [] as string[] };
  const voter = program({
    start(node) {
      const isRestart = node.disk.cell('started').read() === true;
      node.disk.cell('started').write(true);
      node.disk.sync();
      node.after('50ms', 'vote');
      return isRestart ? { ...EMPTY } : { votes: [] };
    },
    timers: { vote: (state, node) => void state.votes.push(node.name) },
  });
  return defineScenario({ name: 'votes', nodes: { n: [3, voter] }, faults: ['crash'] });
}

it.each([[[100_000]], [[100_000, 300_000]]])(
  'a shared default still fails in a replay: crashes at %j',
  async (times) => {
    const scenario = sharingAfterRestart();
    const faults = times.map((at): Fault => ({ kind: 'crash', nodes: [0], at, until: at + 1_000 }));
    const run = () => failureOf(scenario, runSeed(scenario, '1', { strict: true, plan: { settings: null, faults } }));
    const small = (await shrinkFailure(scenario, (run() ?? run())!))!;
    expect(small.plan.faults).toEqual(faults);
    expect(replayFailure(sharingAfterRestart(), small).outcome).toBe('reproduced');
  },
);

it('a campaign reports the line where an observer mutates a message in a strict run', async () => {
  const message = { type: 'm', list: [2, 1] };
  const sender = program({
    start(node) {
      node.sendToPeers(message);
      return {};
    },
    on: { m() {} },
  });
  const checks = [
    observer(() => ({ afterEvent() {}, save() {}, load() {}, onSend: (_from, _to, { list }) => list.sort() })),
  ];
  const scenario = defineScenario({ name: 'sorted', nodes: { n: [2, sender] }, faults: [], checks });
  const { broken } = await runCampaign({ scenario, seeds: firstSeeds(1), returnsBroken: true });
  expect(broken).toMatchObject({ needsStrict: true, message: expect.stringContaining('(at leaks.test.ts:') });
});
