/** Runs the same programs and disk operations on the simulated host and the real one, and compares the results. */
import { isDeepStrictEqual } from 'node:util';
import {
  payloadText,
  QUIET_LINK,
  runSeed,
  SECOND,
  type AnyProgram,
  type Fault,
  type Host,
  type Scenario,
} from '@barksim/sim-core';
import { ScriptedDisk } from '@barksim/sim-core/testing';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { sized, SLOW } from '../../../testing/test-kit.ts';
import { formatNode } from '../src/index.ts';
import { copyRot } from './copy-rot.ts';
import { contentsOf, NAMES, OPERATIONS, runStep, type Contents, type DiskStep } from './disk-steps.ts';
import { durable, localCluster, openDisk, startTestNode, temporaryDirectory, until } from './fixtures.ts';

/** A script for node 0 to run, while node 1 echoes every message. The script finishes when it passes `END` to `see`. */
interface Script {
  start(host: Host<any, any>, see: (value: unknown) => void): void;
  /** Handles a message or timer. By default, passes its value to `see`. */
  on?(value: any, host: Host<any, any>, see: (value: unknown) => void): void;
}

const END = 'end';
const the = (value: unknown): { type: 'value'; value: unknown } => ({ type: 'value', value });

function programOf({ start: boot, on = (value, _, see) => see(value) }: Script, seen: unknown[]): AnyProgram {
  const see = (value: unknown): void => void seen.push(value);
  return {
    kind: 'script',
    messageTypes: ['value'],
    timerTypes: ['value'],
    format: (disk, id) => disk.cell('format').write(`node ${id}`),
    start(host) {
      if (host.id === 0) boot(host, see);
      return {};
    },
    onMessage: (_, message, from, host) => (host.id === 0 ? on(message.value, host, see) : host.send(from, message)),
    onTimer: (_, timer, host) => on(timer.value, host, see),
  };
}

async function simulate(script: Script, faults: Fault[] = []): Promise<unknown[]> {
  const seen: unknown[] = [];
  const nodes = ['n1', 'n2'].map((name) => ({ name, program: programOf(script, seen), options: {} }));
  const scenario: Scenario = {
    name: 'script',
    summary: '',
    description: '',
    durationMicros: 3_600 * SECOND,
    bugs: [],
    expectedCoverage: [],
    draw: () => ({ settings: {}, faults }),
    build: () => ({ nodes, network: { defaults: QUIET_LINK }, disk: { syncMinMicros: 100, syncMaxMicros: 900 } }),
  };
  expect(runSeed(scenario, '0').violations).toEqual([]);
  return seen;
}

async function runForReal(script: Script): Promise<unknown[]> {
  const seen: unknown[] = [];
  const shared = { cluster: await localCluster(2), program: programOf(script, seen), options: {} };
  const first = { ...shared, name: 'n1', directory: temporaryDirectory() };
  await startTestNode({ ...shared, name: 'n2' });
  await formatNode(first);
  const done = until(() => seen.includes(END));
  while (!seen.includes(END)) {
    const node = await startTestNode(first);
    expect((await Promise.race([done, node.ended]))?.error).toBeUndefined();
  }
  return seen;
}

const PLAIN_DATA = [new Map([[1, new Set(['ü'])]]), { a: undefined, $: null }, -0, Infinity, '\0'.repeat(100_000)];

const SCRIPTS: Readonly<Record<string, Script & { readonly sees: readonly unknown[] }>> = {
  'plain data crosses the network unchanged': {
    start: (host) => host.send(1, the(PLAIN_DATA)),
    on: (value, _, see) => [value, END].forEach(see),
    sees: [PLAIN_DATA],
  },
  'a message to the node itself arrives after the handler': {
    start(host, see) {
      host.send(0, the(END));
      see('sent');
    },
    sees: ['sent'],
  },
  'a cancelled timer does not fire and cannot be reset': {
    start(host, see) {
      const id = host.after(0, the('cancelled'));
      host.cancelTimer(id);
      host.cancelTimer(0);
      see(host.resetTimer(id, 1));
      host.after(2_000, the(END));
    },
    sees: [false],
  },
  'a reset moves a timer to an earlier or a later time': {
    start(host, see) {
      see(host.resetTimer(host.after(0, the('late')), 40 * 86_400 * SECOND));
      see(host.resetTimer(host.after(3_600 * SECOND, the(END)), 5_000));
    },
    sees: [true, true],
  },
  'timers do not fire early': {
    start: (host) => void host.after(0, the([0, 20])),
    on([deadline, left], host, see) {
      if (host.clock.monotonic() < deadline) see('early');
      if (left === 0) see(END);
      else host.after(997, the([host.clock.monotonic() + 997, left - 1]));
    },
    sees: [],
  },
  'notifications and messages that await a sync keep their order': {
    start(host) {
      for (const value of [1, 2, 3]) host.whenDurable(the(host.disk.log('log').append(value)));
      host.sendWhenDurable(1, the(END));
    },
    sees: [1, 2, 3],
  },
  'a notification handler cannot send ahead of the messages that awaited the same sync': {
    start(host) {
      host.disk.log('log').append(1);
      host.whenDurable(the('durable'));
      host.sendWhenDurable(0, the('first'));
    },
    on: (value, host, see) => (value === 'durable' ? host.sendWhenDurable(0, the(END)) : see(value)),
    sees: ['first'],
  },
  'a notification with nothing to sync still arrives after the handler': {
    start(host, see) {
      host.whenDurable(the(END));
      see('asked');
    },
    sees: ['asked'],
  },
  'a read after a prefetch shows later writes, and its payload can be sent': {
    start({ disk }) {
      disk.file('file').write(0, Buffer.from('old'));
      disk.file('file').prefetch(0, 3, the('loaded'));
      disk.file('file').write(1, Uint8Array.of(255));
    },
    on(value, host, see) {
      if (value === 'loaded') host.send(1, the(host.disk.file('file').readPayload(0, 9)));
      else [payloadText(value), END].forEach(see);
    },
    sees: ['oÿd'],
  },
  'a read may start before the prefetched bytes, or end after them': {
    start({ disk }) {
      disk.file('file').write(0, Buffer.from('abcdef'));
      disk.file('file').prefetch(1, 3, the('loaded'));
    },
    on(_value, { disk }, see) {
      for (const offset of [0, 1, 2, 3, 4]) see(payloadText(disk.file('file').readPayload(offset, 2)));
      see(END);
    },
    sees: ['ab', 'bc', 'cd', 'de', 'ef'],
  },
  'an exit loses timers and notifications, but preserves writes and monotonic time': {
    start(host, see) {
      const time = host.disk.cell<number>('time');
      if (time.read() === undefined) {
        time.write(host.clock.monotonic());
        host.after(0, the('timer'));
        host.whenDurable(the('durable'));
        host.exit(1);
      }
      [host.disk.cell('format').read(), host.clock.monotonic() > time.read()!].forEach(see);
      host.after(2_000, the(END));
    },
    sees: ['node 0', true],
  },
  'bad arguments throw': {
    start(host, see) {
      for (const call of [() => host.send(7, the(0)), () => host.after(0.5, the(0)), () => host.random.pick([])]) {
        try {
          call();
        } catch (error) {
          see((error as Error).name);
        }
      }
      see(END);
    },
    sees: ['ContractError', 'ContractError', 'RangeError'],
  },
};

describe.each([
  ['simulated', simulate],
  ['real', runForReal],
])('on the %s host', (_, run) => {
  test.each(Object.entries(SCRIPTS))('%s', async (__, script) => {
    expect(await run(script)).toEqual([...script.sees, END]);
  });
});

/** `rot` flips one bit while the node is down. It always follows a restart, so that all data is durable. */
type Step = DiskStep | 'sync' | 'restart' | 'rot';

const ROT_AT_MICROS = 1_000 * SECOND;

/** Returns the result of each operation, and the contents of the disk after each restart. */
async function onRealDisk(steps: readonly Step[], rotten?: Contents): Promise<unknown[]> {
  const SEGMENT_BYTES = 300;
  const directory = temporaryDirectory();
  const seen: unknown[] = [];
  let disk = openDisk(directory, SEGMENT_BYTES);
  for (const step of steps) {
    if (step === 'sync') {
      await durable(disk);
    } else if (step === 'restart' || step === 'rot') {
      const intact = contentsOf(disk);
      await disk.close();
      if (step === 'rot') copyRot(directory, intact, rotten!);
      disk = openDisk(directory, SEGMENT_BYTES);
      seen.push(contentsOf(disk));
    } else {
      seen.push(runStep(disk, step));
    }
  }
  await disk.close();
  return seen;
}

/** Like `onRealDisk`, but on a simulated node's disk. */
function onSimulatedDisk(steps: readonly Step[]): Promise<unknown[]> {
  const left = [...steps];
  const proceed: Script['start'] = (host, see) => {
    for (let step = left.shift(); step !== undefined; step = left.shift()) {
      if (step === 'sync') return host.whenDurable(the('synced'));
      if (step === 'restart') return host.exit(1);
      if (step === 'rot') return host.disk.sync();
      see(runStep(host.disk, step));
    }
  };
  const rot: Fault[] = [
    { kind: 'crash', nodes: [0], at: ROT_AT_MICROS - 1, until: ROT_AT_MICROS + 1 },
    { kind: 'bit-rot', node: 0, at: ROT_AT_MICROS },
  ];
  const script: Script = {
    start(host, see) {
      // The real disk is not formatted.
      if (left.length === steps.length) host.disk.cell('format').remove();
      else see(contentsOf(host.disk));
      proceed(host, see);
    },
    on: (_, host, see) => proceed(host, see),
  };
  return simulate(script, steps.includes('rot') ? rot : []);
}

/** Like `onRealDisk`, but on the disk used in unit tests, which has no syncs or restarts. */
function onScriptedDisk(steps: readonly Exclude<Step, 'rot'>[]): unknown[] {
  const disk = new ScriptedDisk(() => undefined);
  return steps
    .filter((step) => step !== 'sync')
    .map((step) => (step === 'restart' ? contentsOf(disk) : runStep(disk, step)));
}

const diskStep: fc.Arbitrary<DiskStep> = fc.tuple(
  fc.constantFrom(...(Object.keys(OPERATIONS) as DiskStep[0][])),
  fc.constantFrom(...NAMES),
  fc.integer({ min: -1, max: 8 }),
  fc.string(),
);
const step = fc.oneof({ weight: 8, arbitrary: diskStep }, fc.constantFrom('sync', 'restart'));
/** Set `BARKSIM_DISK_RUNS=1000` for a longer run. */
const RUNS = { seed: 1, numRuns: Number(process.env['BARKSIM_DISK_RUNS'] ?? sized(30, 300)) };

test('real, simulated and scripted disks agree on random operations, syncs and restarts', async () => {
  const property = fc.asyncProperty(fc.array(step, { maxLength: 120, size: 'max' }), async (drawn) => {
    const steps = [...drawn, 'restart' as const];
    const real = await onRealDisk(steps);
    expect(await onSimulatedDisk(steps)).toEqual(real);
    expect(onScriptedDisk(steps)).toEqual(real);
  });
  await fc.assert(property, RUNS);
});

test('real and simulated disks agree on random operations after a bit flip', SLOW, async () => {
  const someSteps = fc.array(step, { maxLength: 60, size: 'max' });
  const places = new Set<string | undefined>();
  const property = fc.asyncProperty(someSteps, someSteps, async (before, after) => {
    const steps = [...before, 'restart', 'rot', ...after, 'restart'] as const;
    const simulated = await onSimulatedDisk(steps);
    const position = before.filter((each) => each !== 'sync').length;
    const [intact, rotten] = simulated.slice(position) as Contents[];
    places.add((['logs', 'cells', 'files'] as const).find((part) => !isDeepStrictEqual(intact![part], rotten![part])));
    expect(simulated).toEqual(await onRealDisk(steps, rotten));
  });
  const onlyCell: Step[] = [['writeCell', 'a', 1, 'woof']];
  await fc.assert(property, { ...RUNS, examples: [[onlyCell, onlyCell]] });
  expect([...places]).toEqual(expect.arrayContaining(['logs', 'cells', 'files']));
});
