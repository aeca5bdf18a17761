import { describe, expect, it } from 'vitest';
import type { CallFault, Fault, NodeId } from '../../src/index.ts';
import type { World } from '../../src/internal.ts';
import { hostOf, received, worldOf } from '../support/inbox-worlds.ts';

const UNTIL = 100_000;
const onPing = { kind: 'call-fault', nodes: [0], call: 'Ping', at: 0, until: UNTIL } as const;

/** The arrival time, sender and type of a message sent to the third node. */
type Send = readonly [atMicros: number, from: NodeId, type: string];

function send(faults: readonly CallFault[], sends: readonly Send[]): World {
  const world = worldOf({ link: { delay: { kind: 'constant', micros: 100 } }, faults });
  for (const [atMicros, from, type] of sends) {
    world.runUntil(atMicros);
    hostOf(world, from).send(2, { type });
  }
  return world;
}

function arrivals(world: World): string[] {
  world.runUntil(2 * UNTIL);
  return received(world, 2).map(({ atMicros, message }) => `${message.type} ${atMicros}`);
}

const pings: Send[] = [1_000, 2_000, 3_000, 4_000].map((atMicros) => [atMicros, 0, 'Ping']);

describe('a fault that targets a message type', () => {
  it('drops the selected messages of that type and sender', () => {
    const sends: Send[] = [[500, 0, 'Note'], [600, 1, 'Ping'], ...pings];
    const world = send([{ ...onPing, action: 'fail', occurrence: 2, count: 2 }], sends);
    expect(arrivals(world)).toEqual(['Note 600', 'Ping 700', 'Ping 1100', 'Ping 4100']);
  });

  it('delays a message, but not past the end of the fault', () => {
    const delayed = (durationMicros: number): string[] =>
      arrivals(send([{ ...onPing, action: 'delay', durationMicros }], pings.slice(0, 1)));
    expect([delayed(5_000), delayed(500_000)]).toEqual([['Ping 6100'], ['Ping 100100']]);
  });

  it('holds a message until another node sends one of the same type', () => {
    const world = send(
      [{ ...onPing, action: 'hold', durationMicros: UNTIL }],
      [...pings.slice(0, 2), [9_000, 1, 'Ping']],
    );
    expect(arrivals(world)).toEqual(['Ping 2100', 'Ping 9100', 'Ping 9100']);
  });

  it('holds a message until one of a different type overtakes it', () => {
    const hold = { ...onPing, action: 'hold', awaits: 'Note', durationMicros: UNTIL } as const;
    expect(arrivals(send([hold], [pings[0]!, [9_000, 0, 'Note']]))).toEqual(['Note 9100', 'Ping 29100']);
  });

  it('leaves the next message for a second fault with the same target', () => {
    const fail = { ...onPing, action: 'fail' } as const;
    expect(arrivals(send([fail, { ...fail }], pings))).toEqual(['Ping 3100', 'Ping 4100']);
  });

  it('resumes from a checkpoint', () => {
    const faults = [{ ...onPing, action: 'fail', occurrence: 3 }] as const;
    const world = send(faults, []);
    world.faults.load(send(faults, pings.slice(0, 2)).faults.save());
    hostOf(world, 0).send(2, { type: 'Ping' });
    expect(world.results.tally.coverage.get('effect/call-fault')).toBe(1);
  });
});

describe('the second fault in a pair', () => {
  const first = { ...onPing, action: 'fail', occurrence: 2 } as const;
  const second = { kind: 'call-fault', nodes: [0], action: 'fail', at: 0, until: UNTIL } as const;
  const sends: Send[] = [[500, 0, 'Note'], ...pings.slice(0, 2), [3_000, 0, 'Note'], [4_000, 0, 'Pong']];

  it.each([
    ['any-call', ['Note 600', 'Ping 1100', 'Pong 4100'], { call: 'Note', occurrence: 2 }],
    ['new-call', ['Note 600', 'Ping 1100', 'Note 3100'], { call: 'Pong', occurrence: 1 }],
  ] as const)('hits the next %s and records which call it was', (follows, expected, named) => {
    const world = send([first, { ...second, follows }], sends);
    expect(arrivals(world)).toEqual(expected);
    expect(world.faults.faults[1]).toEqual({ ...second, ...named });
    expect(arrivals(send([first, { ...second, ...named }], sends))).toEqual(expected);
  });
});

describe("a fault that targets a state machine's disk", () => {
  const onWrite = { ...onPing, call: 'write chunk-*' } as const;

  function startWorld(fault: CallFault): { world: World; write: () => void } {
    const world = worldOf({ faults: [fault] });
    world.runUntil(1_000);
    return { world, write: () => hostOf(world, 0).disk.file('chunk-17').write(0, new Uint8Array(3)) };
  }

  it.each([
    ['fail', 'EIO'],
    ['cut-write', 'ENOSPC'],
  ] as const)('can %s with %s, which changes nothing', (action, code) => {
    const { world, write } = startWorld({ ...onWrite, action });
    expect(write).toThrow(expect.objectContaining({ code }));
    expect(hostOf(world, 0).disk.file('chunk-17').length).toBe(0);
    expect(write).not.toThrow();
  });

  it('can make an append to a log fail', () => {
    const { world } = startWorld({ ...onWrite, call: 'append wal', action: 'cut-write' });
    const log = hostOf(world, 0).disk.log('wal');
    expect(() => log.append('a')).toThrow('ENOSPC');
    expect(log.append('b')).toBe(1);
  });

  it('can restart the node after an error', () => {
    const { world, write } = startWorld({ ...onWrite, action: 'fail', restartAfterMicros: 5_000 });
    expect(write).toThrow('EIO');
    world.runUntil(5_999);
    expect(world.nodes[0]!.bootCount).toBe(1);
    world.runUntil(6_001);
    expect(world.nodes[0]!.bootCount).toBe(2);
  });
});

it("refuses `survives` on an action that doesn't cut the power", () => {
  const fault: Fault = { ...onPing, action: 'kill', survives: 'subset' };
  expect(() => worldOf({ faults: [fault] })).toThrow("doesn't cut the power: remove `survives`");
});
