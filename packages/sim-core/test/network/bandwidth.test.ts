import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Fault, LinkOptions, TraceLine, Typed } from '../../src/index.ts';
import type { World } from '../../src/internal.ts';
import { estimateBytes } from '../../src/plain-data/estimate-bytes.ts';
import { hostOf, note, notes, received, worldOf, type Setup } from '../support/inbox-worlds.ts';

/** Every message is 1,000 bytes. It takes 1 millisecond to transmit, and then 100 microseconds to arrive. */
const LINK: Partial<LinkOptions> = { delay: { kind: 'constant', micros: 100 }, bytesPerSecond: 1_000_000 };

function padded(message: Typed, bytes = 1_000): Typed & { readonly padding: string } {
  return { ...message, padding: ' '.repeat(bytes - estimateBytes({ ...message, padding: '' })) };
}

function worldWith(link: Partial<LinkOptions>, setup: Setup = {}, trace?: (line: TraceLine) => void): World {
  return worldOf({ link: { ...LINK, ...link }, ...setup }, '1', trace === undefined ? {} : { trace });
}

/** Sends notes 0 to `count - 1` at once. */
function sendAtOnce(world: World, count: number): void {
  for (let i = 0; i < count; i += 1) hostOf(world, 0).send(1, padded(note(String(i))));
}

describe('limited bandwidth', () => {
  it('transmits messages one after the other at the given rate', () => {
    const world = worldWith({});
    sendAtOnce(world, 5);
    world.runUntil(1_000_000);
    expect(received(world, 1).map(({ atMicros, message }) => [message.text, atMicros])).toEqual(
      [0, 1, 2, 3, 4].map((i) => [String(i), (i + 1) * 1_000 + 100]),
    );
  });

  it('delays heartbeats behind queued data, on the same link only', () => {
    const world = worldWith({});
    sendAtOnce(world, 200);
    hostOf(world, 0).send(1, padded({ type: 'Ping' }));
    hostOf(world, 0).send(2, padded({ type: 'Ping' }));
    world.runUntil(1_000_000);
    expect(received(world, 1).at(-1)).toEqual({ atMicros: 201_100, from: 0, message: padded({ type: 'Ping' }) });
    expect(received(world, 2)).toEqual([{ atMicros: 1_100, from: 0, message: padded({ type: 'Ping' }) }]);
  });

  it('takes longer for larger messages', () => {
    const world = worldOf({ link: LINK });
    hostOf(world, 0).send(1, note('x'.repeat(5_000)));
    hostOf(world, 0).send(2, note('x'));
    world.runUntil(1_000_000);
    const large = received(world, 1)[0]?.atMicros;
    const small = received(world, 2)[0]?.atMicros;
    expect([large, small]).toEqual([estimateBytes(note('x'.repeat(5_000))) + 100, estimateBytes(note('x')) + 100]);
  });

  it('sends queued messages in order when the fault ends', () => {
    const fault: Fault = { kind: 'bandwidth', at: 0, until: 2_500, bytesPerSecond: 1_000_000 };
    const world = worldOf({ link: { delay: { kind: 'constant', micros: 100 } }, faults: [fault] });
    world.runUntil(0);
    sendAtOnce(world, 5);
    world.runUntil(1_000_000);
    expect(received(world, 1).map(({ atMicros }) => atMicros)).toEqual([1_100, 2_100, 2_600, 2_600, 2_600]);
    expect(notes(world, 1).toSorted()).toEqual(['0', '1', '2', '3', '4']);
    expect(world.network.link(0, 1).isPlain).toBe(true);
  });

  it('uses the lower rate when two faults overlap', () => {
    const world = worldOf({
      link: { delay: { kind: 'constant', micros: 0 } },
      faults: [
        { kind: 'bandwidth', at: 0, bytesPerSecond: 1_000_000 },
        { kind: 'bandwidth', at: 0, until: 3_500, bytesPerSecond: 500_000 },
      ],
    });
    world.runUntil(0);
    sendAtOnce(world, 5);
    world.runUntil(1_000_000);
    // A message that is being transmitted when the rate changes keeps the old rate.
    expect(received(world, 1).map(({ atMicros }) => atMicros)).toEqual([2_000, 4_000, 5_000, 6_000, 7_000]);
  });

  it('loses messages whose transmission ends while the link is cut', () => {
    const world = worldWith(
      {},
      { faults: [{ kind: 'one-way-partition', at: 1_500, until: 3_500, from: [0], to: [1] }] },
    );
    sendAtOnce(world, 6);
    world.runUntil(1_000_000);
    expect(notes(world, 1)).toEqual(['0', '3', '4', '5']);
    expect(world.network.counts.cut).toBe(2);
  });
});

describe('a full send queue', () => {
  /** Sends ten notes at once. One is transmitted, and three fit in the queue. */
  function survivors(drop: 'newest' | 'oldest' | 'random', limit: object, seed = '1'): string[] {
    const lines: TraceLine[] = [];
    const setup: Setup = { link: { ...LINK, queueLimit: { ...limit, drop } } };
    const world = worldOf(setup, seed, { trace: (line) => lines.push(line) });
    sendAtOnce(world, 10);
    world.runUntil(1_000_000);
    const dropped = lines.filter(({ kind }) => kind === 'drop');
    expect(dropped.map(({ data }) => (data as { reason: string }).reason)).toEqual(dropped.map(() => 'queue-full'));
    expect(world.network.counts.queueFull).toBe(dropped.length);
    expect(dropped.length + notes(world, 1).length).toBe(10);
    return notes(world, 1);
  }

  it.each([{ messages: 3 }, { bytes: 3_000 }, { bytes: 3_999 }, { messages: 3, bytes: 1_000_000 }])(
    'with limit %o drops the newest or oldest message, but never the one being transmitted',
    (limit) => {
      expect(survivors('newest', limit)).toEqual(['0', '1', '2', '3']);
      expect(survivors('oldest', limit)).toEqual(['0', '7', '8', '9']);
    },
  );

  it('drops random messages and keeps the rest in order', () => {
    const outcomes = Array.from({ length: 20 }, (_, seed) => survivors('random', { messages: 3 }, String(seed)));
    for (const outcome of outcomes) {
      expect(outcome).toHaveLength(4);
      expect(outcome).toEqual(outcome.toSorted());
    }
    expect(new Set(outcomes.map((outcome) => outcome.join())).size).toBeGreaterThan(10);
    expect(survivors('random', { messages: 3 }, '7')).toEqual(survivors('random', { messages: 3 }, '7'));
  });

  it('with a limit of 0 still transmits one message', () => {
    expect(survivors('oldest', { messages: 0 })).toEqual(['0']);
  });

  it('uses the lower limit when two faults overlap', () => {
    const limits = { link: 0, faults: [{ queueMessages: 5 }, { queueMessages: 2 }] };
    const faults = limits.faults.map((limit): Fault => ({
      kind: 'bandwidth',
      at: 0,
      bytesPerSecond: 1_000_000,
      ...limit,
    }));
    const world = worldOf({ link: { delay: { kind: 'constant', micros: 0 } }, faults });
    world.runUntil(0);
    sendAtOnce(world, 10);
    world.runUntil(1_000_000);
    expect(notes(world, 1)).toEqual(['0', '1', '2']);
  });
});

describe('a link with a delay per kilobyte', () => {
  it('delays messages in proportion to their size', () => {
    const fault: Fault = { kind: 'slow-link', at: 0, extraMicros: 10, microsPerKilobyte: 2_000 };
    const world = worldOf({
      link: { delay: { kind: 'constant', micros: 100 } },
      faults: [fault],
    });
    world.runUntil(0);
    hostOf(world, 0).send(1, padded(note('large'), 3_500));
    hostOf(world, 0).send(1, padded({ type: 'Ping' }, 50));
    world.runUntil(100_000);
    expect(received(world, 1).map(({ atMicros, message }) => [message.type, atMicros])).toEqual([
      ['Ping', 210],
      ['Note', 7_110],
    ]);
  });
});

describe('the size of a message', () => {
  it('grows with its contents', async () => {
    const json = fc.jsonValue();
    const property = fc.property(json, json, (a, b) => {
      expect(estimateBytes([a, b])).toBe(2 + estimateBytes(a) + estimateBytes(b));
      expect(estimateBytes({ ab: a })).toBe(4 + estimateBytes(a));
      expect(estimateBytes(new Map([['k', a]]))).toBe(2 + 3 + estimateBytes(a));
    });
    await fc.assert(property, { numRuns: 100, seed: 1 });
    expect([
      estimateBytes(7),
      estimateBytes('four'),
      estimateBytes(true),
      estimateBytes(null),
      estimateBytes(new Set([1, 2])),
    ]).toEqual([8, 6, 1, 1, 18]);
  });

  it('is measured once per broadcast, and only if a link needs it', () => {
    const countReads = (link: Partial<LinkOptions>): number => {
      let reads = 0;
      const message = {
        type: 'Note',
        get text() {
          reads += 1;
          return 'to all';
        },
      };
      const world = worldOf({ link });
      for (const to of [1, 2]) hostOf(world, 0).send(to, message);
      world.runUntil(10_000);
      return reads;
    };
    expect(countReads(LINK)).toBe(countReads({ lossPpm: 10 }) + 1);
  });
});
