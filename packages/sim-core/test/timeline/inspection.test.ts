import { describe, expect, it } from 'vitest';
import type { Fault } from '../../src/index.ts';
import { faultStatuses, messagesInFlight, messagesWaiting, nodeStatuses, pendingTimers } from '../../src/internal.ts';
import { hostOf, note, worldOf } from '../support/inbox-worlds.ts';

const faults: readonly Fault[] = [
  { kind: 'crash', at: 1_000, nodes: [1] },
  { kind: 'pause', at: 1_000, until: 9_000, nodes: [2] },
  { kind: 'slow-link', at: 500, until: 600, extraMicros: 5 },
  { kind: 'wipe-disk', at: 700, until: 800, nodes: [0] },
  { kind: 'loss', at: 5_000, ppm: 10 },
];

function world(): ReturnType<typeof worldOf> {
  const built = worldOf({
    faults,
    link: { delay: { kind: 'constant', micros: 300 } },
    nodes: [{ clock: { wallOffsetMicros: 50, driftPpm: 10_000 } }],
  });
  built.runUntil(1_800);
  return built;
}

describe('inspecting a world', () => {
  it('lists in-flight messages in arrival order, excluding lost ones', () => {
    const inside = world();
    hostOf(inside, 0).send(1, note('to a node that is down'));
    hostOf(inside, 0).send(0, note('to itself'));
    expect(messagesInFlight(inside)).toEqual([
      { from: 'n1', to: 'n1', arrivesAtMicros: 1_800, message: note('to itself') },
      { from: 'n1', to: 'n2', arrivesAtMicros: 2_100, message: note('to a node that is down') },
    ]);
    inside.runUntil(3_000);
    expect(messagesInFlight(inside)).toEqual([]);
  });

  it('lists queued and blocked messages by link, until they are in flight', () => {
    const inside = worldOf({
      faults: [
        { kind: 'one-way-partition', hold: true, at: 0, until: 5_000, from: [0], to: [1] },
        { kind: 'bandwidth', at: 0, until: 5_000, bytesPerSecond: 1_000, from: [0], to: [2] },
      ],
    });
    inside.runUntil(0);
    hostOf(inside, 0).send(2, note('queued'));
    hostOf(inside, 0).send(1, note('held'));
    inside.runUntil(4_000);
    expect(messagesInFlight(inside)).toEqual([]);
    expect(messagesWaiting(inside)).toEqual([
      { from: 'n1', to: 'n2', where: 'held', message: note('held') },
      { from: 'n1', to: 'n3', where: 'queued', message: note('queued') },
    ]);
    inside.runUntil(5_000);
    expect(messagesWaiting(inside)).toEqual([]);
  });

  it('lists pending timers with their current deadlines, excluding canceled ones', () => {
    const inside = world();
    const host = hostOf(inside, 2);
    const pushedBack = host.after(10, { type: 'Alarm' });
    host.after(40, { type: 'Tick' });
    host.cancelTimer(host.after(20, { type: 'Saved' }));
    host.resetTimer(pushedBack, 90);
    expect(pendingTimers(inside)).toEqual([
      { node: 'n3', firesAtMicros: 1_840, timer: { type: 'Tick' } },
      { node: 'n3', firesAtMicros: 1_890, timer: { type: 'Alarm' } },
    ]);
  });

  it('lists timers on a frozen clock last, without a time', () => {
    const inside = worldOf({
      faults: [{ kind: 'clock-drift', driftPpm: -1_000_000, at: 500, until: 5_000, nodes: [0], clock: 'monotonic' }],
    });
    inside.runUntil(100);
    for (const type of ['Alarm', 'Tick']) hostOf(inside, 0).after(type === 'Tick' ? 2_000 : 3_000, { type });
    hostOf(inside, 1).after(9_000, { type: 'Saved' });
    inside.runUntil(1_000);
    const shown = (): unknown[] =>
      pendingTimers(inside).map(({ node, firesAtMicros, timer }) => [node, timer.type, firesAtMicros]);
    expect(shown()).toEqual([
      ['n2', 'Saved', 9_100],
      ['n1', 'Tick', null],
      ['n1', 'Alarm', null],
    ]);
    inside.runUntil(5_000);
    expect(shown()).toEqual([
      ['n1', 'Tick', 6_600],
      ['n1', 'Alarm', 7_600],
      ['n2', 'Saved', 9_100],
    ]);
  });

  it('shows which nodes are up, down or paused, and how many events wait for them', () => {
    const inside = world();
    hostOf(inside, 0).send(2, note('waits'));
    hostOf(inside, 0).disk.cell('term').write(1);
    hostOf(inside, 0).sendWhenDurable(2, note('held'));
    inside.runUntil(2_500);
    expect(nodeStatuses(inside)).toEqual([
      { node: 'n1', kind: 'inbox', status: 'up', bootCount: 2, held: 1, parked: 0 },
      { node: 'n2', kind: 'inbox', status: 'down', bootCount: 1, held: 0, parked: 0 },
      { node: 'n3', kind: 'inbox', status: 'paused', bootCount: 1, held: 0, parked: 1 },
    ]);
  });

  it('shows the status of each fault', () => {
    expect(faultStatuses(world()).map(({ fault, status }) => [fault.kind, status])).toEqual([
      ['crash', 'active'],
      ['pause', 'active'],
      ['slow-link', 'over'],
      ['wipe-disk', 'over'],
      ['loss', 'pending'],
    ]);
    const nobody = worldOf({
      faults: [{ kind: 'pause', at: 100, nodes: ['nobody'] }],
      spec: { roles: { nobody: () => undefined } },
    });
    expect(faultStatuses(nobody)[0]?.status).toBe('pending');
    nobody.runUntil(200);
    expect(faultStatuses(nobody)[0]?.status).toBe('not fired');
  });
});
