import { describe, expect, it } from 'vitest';
import type { Fault } from '../../src/index.ts';
import { WorldSource, type World } from '../../src/internal.ts';
import { hostOf, linksOf, note, notes, inbox, worldOf } from '../support/inbox-worlds.ts';
import { ringScenario } from '../support/ring.ts';

const UNTIL = 2_000_000;
const faults: readonly Fault[] = [
  {
    kind: 'partition',
    at: 100_000,
    until: 300_000,
    groups: [
      [0, 1],
      [2, 3, 4],
    ],
    hold: true,
    healSpreadMicros: 200_000,
  },
  { kind: 'loss', at: 0, ppm: 20_000, burstPpm: 800_000 },
  { kind: 'loss', at: 600_000, until: 900_000, ppm: 100_000 },
];

describe('lazy link creation', () => {
  it('only creates the links that messages use', () => {
    const world = worldOf({ programs: Array.from({ length: 200 }, () => inbox()) });
    expect(world.network.usedLinks()).toEqual([]);
    hostOf(world, 0).send(199, note('a'));
    hostOf(world, 7).send(3, note('b'));
    expect(world.network.usedLinks().map(({ from, to }) => [from, to])).toEqual([
      [0, 199],
      [7, 3],
    ]);
  });

  it('does not change the run', () => {
    const run = (prepare: (world: World) => unknown): object => {
      const world = new WorldSource(ringScenario({ tokens: 16, faults }), '5', {}).create({ strict: true });
      world.bootAll();
      prepare(world);
      world.runUntil(UNTIL);
      return { fingerprint: world.fingerprint.toString(), counts: world.network.counts };
    };
    expect(run(linksOf)).toEqual(run(() => {}));
  });

  it('applies active faults to new links', () => {
    const world = worldOf({ faults: [{ kind: 'partition', at: 1_000, until: 5_000, groups: [[0], [1, 2]] }] });
    world.runUntil(2_000);
    hostOf(world, 0).send(1, note('lost'));
    hostOf(world, 1).send(2, note('within a group'));
    world.runUntil(6_000);
    hostOf(world, 0).send(1, note('healed'));
    world.runUntil(UNTIL);
    expect([notes(world, 1), notes(world, 2)]).toEqual([['healed'], ['within a group']]);
  });
});
