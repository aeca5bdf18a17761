/**
 * Compares fingerprints and a trace with stored ones. A seed must give the same run on every machine, on every version
 * of Node, and after every refactoring.
 *
 * If you meant to change runs, `npm run rewrite` updates the files.
 */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { isUpdatingSnapshots, SLOW } from '../../../testing/test-kit.ts';
import { formatMicros, MILLISECOND, runSeed, type Fault, type Scenario, type TraceLine } from '../src/index.ts';
import { gossipScenario } from './support/gossip.ts';
import { ringScenario } from './support/ring.ts';

const nodeFaults: readonly Fault[] = [
  { kind: 'crash', at: 300_000, until: 500_000, nodes: [1, 2] },
  { kind: 'pause', at: 600_000, until: 900_000, nodes: [0] },
  { kind: 'slow-disk', at: 100_000, until: 400_000, nodes: [4], extraMicros: 10_000 },
  { kind: 'clock-drift', at: 100_000, until: 1_500_000, nodes: [0, 3], driftPpm: 100_000 },
  { kind: 'bit-rot', at: 700_000, node: 1, cellPrefix: '' },
  { kind: 'wipe-disk', at: 400_000, until: 500_000, nodes: [2] },
];
const linkFaults: readonly Fault[] = [
  {
    kind: 'partition',
    at: 200_000,
    until: 400_000,
    groups: [
      [0, 1],
      [2, 3, 4],
    ],
  },
  { kind: 'one-way-partition', at: 500_000, until: 700_000, from: [3], to: [] },
  { kind: 'loss', at: 800_000, until: 1_000_000, ppm: 200_000 },
  { kind: 'duplication', at: 900_000, until: 1_200_000, ppm: 100_000, spreadMicros: 9_000 },
  { kind: 'reorder', at: 1_000_000, until: 1_400_000, ppm: 300_000, windowMicros: 9_000 },
  { kind: 'slow-link', at: 1_300_000, until: 1_600_000, extraMicros: 3_000, from: [0], to: [1, 2] },
];

/** Each variant covers one part of the engine, so a changed fingerprint shows which part has changed. */
const variants: Readonly<Record<string, Scenario>> = {
  'ring, nothing wrong': ringScenario({ tokens: 8 }),
  'ring, lossy links': ringScenario({
    tokens: 8,
    link: { lossPpm: 10_000, duplicatePpm: 5_000, duplicateSpreadMicros: 700 },
  }),
  'ring, exponential delays': ringScenario({
    tokens: 8,
    link: { delay: { kind: 'exponential', minMicros: 100, meanMicros: 900, maxMicros: 50_000 } },
  }),
  'ring, heavy-tailed delays, in order': ringScenario({
    tokens: 8,
    link: { delay: { kind: 'heavy-tailed', minMicros: 300, maxMicros: 90_000 }, fifo: true },
  }),
  'ring, node faults': ringScenario({ tokens: 8, faults: nodeFaults }),
  'ring, link faults': ringScenario({ tokens: 8, faults: linkFaults }),
  'ring, all faults': ringScenario({ tokens: 8, faults: [...nodeFaults, ...linkFaults] }),
  'gossip, with Maps and Sets': gossipScenario(),
};
const seeds = ['1', '2', '8812', 'any text'];

describe('golden runs', () => {
  it.for(Object.entries(variants))(
    'match the stored fingerprint for the first seed: %s',
    ([variant, scenario], context) => {
      if (isUpdatingSnapshots(context)) return;
      const stored = readFileSync(new URL('golden/fingerprints.txt', import.meta.url), 'utf8');
      expect(stored).toContain(`${variant}: ${runSeed(scenario, seeds[0]!).fingerprint} `);
    },
  );

  it('match the stored fingerprints', SLOW, async () => {
    const all = new Set<string>();
    const lines = Object.entries(variants).map(([variant, scenario]) => {
      const fingerprints = seeds.flatMap((seed) =>
        [false, true].map((strict) => runSeed(scenario, seed, { strict }).fingerprint),
      );
      for (const fingerprint of fingerprints) all.add(fingerprint);
      return `${variant}: ${fingerprints.join(' ')}\n`;
    });
    await expect(lines.join('')).toMatchFileSnapshot('golden/fingerprints.txt');
    expect(all.size).toBe(2 * seeds.length * lines.length);
  });

  it('match the stored trace', async () => {
    const faults: Fault[] = [
      { kind: 'one-way-partition', at: 1_000, until: 3_000, from: [0], to: [1] },
      { kind: 'crash', at: 4_000, until: 9_000, nodes: [1] },
      { kind: 'pause', at: 6_000, until: 8_000, nodes: [2] },
      { kind: 'duplication', at: 0, ppm: 100_000, spreadMicros: 500 },
    ];
    const lines: string[] = [];
    const scenario = ringScenario({ tokens: 12, faults });
    runSeed(scenario, '1', { untilMicros: 12 * MILLISECOND, trace: (line) => lines.push(inColumns(line)) });
    expect(lines.length).toBeGreaterThan(200);
    await expect(`${lines.join('\n')}\n`).toMatchFileSnapshot('golden/ring-trace.txt');
  });
});

/** Formats a line with event index, time, kind, nodes and data. Indents lines that are not events. */
function inColumns({ i, atMicros, kind, node, from, to, type, data }: TraceLine): string {
  const isEvent = ['message', 'timer', 'sync', 'fault', 'heal', 'deadline', 'release'].includes(kind);
  const what = isEvent ? kind : `  ${kind}`;
  const who = from === undefined ? (node ?? '') : `${from} > ${to ?? node}`;
  const columns = [String(i).padStart(4), formatMicros(atMicros), what.padEnd(11), who.padEnd(8), type ?? ''];
  return `${columns.join('  ')}  ${data === undefined ? '' : JSON.stringify(data)}`.trimEnd();
}
