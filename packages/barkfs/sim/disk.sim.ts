/** Runs the real host's storage code by itself, with thresholds so low that it collects garbage all the time. */
import { always, defineScenario, MILLISECOND, nodeProcess, SECOND, type Fault } from 'barksim';
import type { RandomStreams } from 'barksim/protocols';
// oxlint-disable-next-line no-restricted-imports -- The host's tests can't define a scenario, as barksim imports it.
import { checkRecovery } from '../../host/test/check-recovery.ts';

const LOW_THRESHOLDS = { 'MILLIS = 5_000': 'MILLIS = 250', 'SWEPT_BYTES = 64 * 2 ** 10': 'SWEPT_BYTES = 0' };

/** Each entry removes one sync. docs/real/host.md explains the syncs that aren't listed. */
const MISSING_SYNCS: Record<string, readonly [file: string, text: string, replacement?: string]> = {
  'group-segments': ['disk/journal', 'syncDescriptor(descriptor))', 'Promise.resolve())'],
  'group-files': ['disk/file-store', 'await syncPath(next)', 'if (next === this.#directory) await syncPath(next)'],
  'group-removals': ['disk/file-store', 'await syncPath(next)', 'if (next !== this.#directory) await syncPath(next)'],
  'barrier-segments': ['disk/journal', 'Segments()) fs.fdatasyncSync(descriptor)', 'Segments())'],
  'barrier-files': ['disk/file-store', 'syncPathNow(changed)', 'if (changed === this.#directory) syncPathNow(changed)'],
  'barrier-removals': [
    'disk/file-store',
    'syncPathNow(changed)',
    'if (changed !== this.#directory) syncPathNow(changed)',
  ],
  'recovery-segments': ['disk/journal', '      fs.fdatasyncSync(descriptor);'],
  'recovery-files': ['disk/file-store', 'syncPathNow(file.path)'],
  'failed-write': ['disk/file-store', 'syncPathNow(known === undefined ? this.#directory : file.path)'],
  'recovery-removals': ['disk/file-store', 'syncPathNow(directory)'],
  'copied-entries': ['disk/real-disk', 'this.whenDurable(() => {', 'queueMicrotask(() => {'],
  'replaced-file': ['disk/system-calls', ', flush: true'],
  'replaced-name': ['disk/system-calls', 'syncPathNow(path.dirname(file));'],
  'claimed-disk': ['disk/disk-label', 'else syncPathNow(directory);'],
  clock: ['monotonic-clock', 'fs.fdatasyncSync(descriptor)'],
};

function nodes(change?: (typeof MISSING_SYNCS)[string]) {
  const patch: Record<string, Record<string, string>> = { '../../src/disk/real-disk.ts': LOW_THRESHOLDS };
  if (change !== undefined) {
    const [file, text, replacement = ''] = change;
    const path = `../../src/${file}.ts`;
    patch[path] = { ...patch[path], [text]: replacement };
  }
  return {
    node: nodeProcess('../host/test/programs/random-steps.mjs', {
      patch,
      substitutes: { '@barksim/sim-core': '../host/test/programs/sim-core-parts.mjs' },
    }),
  };
}

/** The default faults also kill the node here, but only about once in 1,000 seeds together with a power loss. */
const KILL_IN_REPLACE: Fault = {
  kind: 'call-fault',
  nodes: [0],
  call: 'rename /data/node/clock.new',
  action: 'kill',
  at: 0,
  until: SECOND,
};

/** Adds many power losses, because a later sync soon covers for a missing one, and some failing writes. */
function drawFaults(streams: RandomStreams): Fault[] {
  const random = streams.stream('disk faults');
  const faults = Array.from({ length: random.pick([0, 10, 10]) }, (): Fault => {
    const where = { nodes: [0], at: random.int(0, 2_900) * MILLISECOND };
    if (random.int(0, 2) === 0)
      return { kind: 'call-fault', call: 'write /data/node/files/*', action: 'cut-write', until: 3 * SECOND, ...where };
    const survives = random.pick(['nothing', 'prefix', 'prefix', 'metadata', 'subset'] as const);
    return { kind: 'crash', survives, until: where.at + 1, ...where };
  });
  return random.int(0, 9) === 0 ? [...faults, KILL_IN_REPLACE] : faults;
}

export default defineScenario({
  name: 'disk',
  description: "random writes, syncs and recoveries on the real host's disk",
  nodes: nodes(),
  duration: '4s',
  faults: { kinds: 'common', until: '3s', draw: drawFaults },
  // The program runs forever.
  rules: { disable: ['process/finishes'], expectedCoverage: ['a segment was removed'] },
  checks: [always({ name: 'recovery keeps its promises', harm: 'loss' }, (_, { history }) => checkRecovery(history))],
  bugs: Object.fromEntries(Object.entries(MISSING_SYNCS).map(([id, change]) => [id, nodes(change)])),
});
