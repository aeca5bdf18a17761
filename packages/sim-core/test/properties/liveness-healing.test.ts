/** The liveness phase heals the core without the harmful effects that some faults have when they end. */
import { describe, expect, it } from 'vitest';
import type { Fault } from '../../src/index.ts';
import type { World } from '../../src/internal.ts';
import { healedAt, liveness } from '../support/demonstrate.ts';
import { hostOf, note, notes, inbox, worldOf } from '../support/inbox-worlds.ts';

const AT = 10_000;
const nodes = [0];

function world(faults: readonly Fault[], options = healedAt(AT)): World {
  const versions = { next: { program: { ...inbox(), kind: 'inbox-2' } } };
  return worldOf(
    { programs: Array.from({ length: 4 }, () => inbox()), nodes: [{ versions }], faults, spec: { liveness } },
    '1',
    options,
  );
}

describe('a healed core', () => {
  it('keeps its disk contents, without a rollback', () => {
    const healed = world([{ kind: 'rollback-disk', at: 1_000, until: 20_000, nodes }]);
    healed.runUntil(2_000);
    hostOf(healed, 0).disk.cell('term').write(7);
    hostOf(healed, 0).disk.sync();
    healed.runUntil(30_000);
    expect(healed.view.durableDiskOf(0).readCell('term')).toBe(7);
    expect(healed.results.tally.coverage.has('effect/rollback-disk')).toBe(false);
  });

  it('restarts with the version that the fault asked for', () => {
    const healed = world([{ kind: 'kill', at: 1_000, until: 20_000, nodes, version: 'next' }]);
    healed.runUntil(AT);
    expect([healed.view.kindOf(0), healed.view.isUp(0)]).toEqual(['inbox-2', true]);
  });

  it('handles stuck requests that the fault would have dropped', () => {
    const healed = world([{ kind: 'gray-failure', at: 1_000, until: 20_000, nodes, atEnd: 'dropped' }]);
    healed.runUntil(2_000);
    hostOf(healed, 1).send(0, note('request'));
    healed.runUntil(AT - 1);
    expect(notes(healed, 0)).toEqual([]);
    healed.runUntil(AT);
    expect(notes(healed, 0)).toEqual(['request']);
    expect(healed.results.tally.coverage.has('load/stuck')).toBe(false);
  });

  it('no longer crashes', () => {
    const healed = world([
      { kind: 'call-fault', action: 'crash', at: 1_000, until: 90_000, nodes },
      { kind: 'crash', at: 9_000, until: 90_000, nodes },
      { kind: 'crash', at: 20_000, nodes },
    ]);
    for (let at = AT; at < 80_000; at += 1_000) {
      healed.runUntil(at);
      hostOf(healed, 0).send(1, note('on'));
      expect(healed.view.isUp(0)).toBe(true);
    }
  });

  it('must consist of existing nodes, and its clients must be members', () => {
    const of = (members: number[], clients: number[]) => (): World =>
      world([], { liveness: { atMicros: AT, boundMicros: 1, core: { members, clients } } });
    expect(of([0, 9], [])).toThrow('contains unknown node 9: expected a node id from 0 to 3');
    expect(of([0], [0.5])).toThrow('contains unknown node 0.5: expected a node id from 0 to 3');
    expect(of([0], [1])).toThrow('lists node 1 in core.clients but not in core.members');
  });
});
