import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { FAULT_DEFINITIONS, runSeed, type Fault, type LinkOptions, type TraceLine } from '../../src/index.ts';
import type { World } from '../../src/internal.ts';
import { hostOf, linksOf, note, notes, received, inbox, worldOf, type Setup } from '../support/inbox-worlds.ts';
import { ringScenario } from '../support/ring.ts';
import { mean, rate } from '../support/statistics.ts';

const CONSTANT: Partial<LinkOptions> = { delay: { kind: 'constant', micros: 100 } };
const MILLION = 1_000_000;

/**
 * Sends `count` numbered notes from n1 to n2, one every `everyMicros`, and waits until all have arrived. A note that is
 * sent after another one has arrived counts as its effect, and the engine watches long chains closely. So it's much
 * faster to send thousands of notes all at once.
 */
function sendMany(count: number, everyMicros: number, setup: Setup, trace?: (line: TraceLine) => void): World {
  const world = worldOf({ link: CONSTANT, ...setup }, '1', trace === undefined ? {} : { trace });
  const host = hostOf(world, 0);
  // Starts the faults before the first note is sent.
  world.runUntil(0);
  for (let i = 0; i < count; i += 1) {
    host.send(1, note(String(i)));
    world.runUntil(world.nowMicros + everyMicros);
  }
  world.runUntil(world.nowMicros + 20 * MILLION);
  return world;
}

/** Returns whether each note was lost. */
function missing(world: World, count: number): boolean[] {
  const arrived = new Set(notes(world, 1));
  return Array.from({ length: count }, (_, i) => !arrived.has(String(i)));
}

/** Returns the length of each streak of `true` values. */
function runLengths(values: readonly boolean[]): number[] {
  const lengths: number[] = [];
  for (const [i, value] of values.entries()) {
    if (value && values[i - 1] === true) lengths.push((lengths.pop() as number) + 1);
    else if (value) lengths.push(1);
  }
  return lengths;
}

describe('burst loss', () => {
  const COUNT = 60_000;

  it('has the rate, burst lengths and gaps of the Gilbert-Elliott model', () => {
    const fault: Fault = { kind: 'loss', at: 0, ppm: 20_000, burstPpm: 800_000 };
    const lost = missing(sendMany(COUNT, 0, { faults: [fault] }), COUNT);
    // The link is bad for a fraction enter / (enter + leave) of all messages. Burst and gap lengths are geometric, with
    // means of 1 / leave and 1 / enter.
    expect(Math.abs(rate(lost, (each) => each) - 20 / 220)).toBeLessThan(0.008);
    const bursts = runLengths(lost);
    expect(Math.abs(mean(bursts) - 5)).toBeLessThan(0.4);
    expect(Math.abs(mean(runLengths(lost.map((each) => !each))) - 50)).toBeLessThan(5);
    // P(longer than n) = 0.8^n.
    for (const n of [1, 3, 8]) expect(Math.abs(rate(bursts, (length) => length > n) - 0.8 ** n)).toBeLessThan(0.05);
  });

  it('has a separate loss probability for each state in the network options', () => {
    const burstLoss = { enterPpm: 500_000, leavePpm: 500_000, badLossPpm: 400_000, goodLossPpm: 100_000 };
    const lost = missing(sendMany(20_000, 0, { link: { ...CONSTANT, burstLoss } }), 20_000);
    expect(Math.abs(rate(lost, (each) => each) - 0.25)).toBeLessThan(0.013);
  });

  it('can be part of the network options, and is independent on each link', () => {
    const burstLoss = { enterPpm: 50_000, leavePpm: 50_000, badLossPpm: MILLION, goodLossPpm: 0 };
    const world = worldOf({ link: { ...CONSTANT, burstLoss } });
    for (let i = 0; i < 2_000; i += 1) {
      hostOf(world, 0).send(1, note(String(i)));
      hostOf(world, 0).send(2, note(String(i)));
      world.runUntil(world.nowMicros + 10);
    }
    world.runUntil(MILLION);
    expect(world.network.counts.lostInBurst).toBeGreaterThan(1_500);
    expect(notes(world, 1)).not.toEqual(notes(world, 2));
  });

  it('ends with the fault, even during a burst', () => {
    const fault: Fault = { kind: 'loss', at: 0, until: 1_000, ppm: MILLION, burstPpm: MILLION };
    const lost = missing(sendMany(200, 10, { faults: [fault] }), 200);
    expect(lost.indexOf(false)).toBe(100);
    expect(lost.lastIndexOf(true)).toBe(99);
  });
});

describe('duplication with `afterMicros`', () => {
  const fault: Fault = { kind: 'duplication', at: 0, ppm: 100_000, afterMicros: 3 * MILLION, spreadMicros: MILLION };

  it('delivers messages again at the given rate and time', () => {
    const world = sendMany(10_000, 1, { link: CONSTANT, faults: [fault] });
    const late = received(world, 1)
      .map(({ atMicros, message }) => atMicros - Number(message.text))
      .filter((delay) => delay > 100);
    expect(Math.abs(late.length / 10_000 - 0.1)).toBeLessThan(0.012);
    expect(Math.min(...late)).toBeGreaterThanOrEqual(3 * MILLION);
    expect(Math.max(...late)).toBeLessThanOrEqual(4 * MILLION);
    expect(Math.abs(mean(late) / MILLION - 3.5)).toBeLessThan(0.04);
    expect(world.network.counts.replayed).toBe(late.length);
    expect(notes(world, 1).slice(0, 10_000)).toEqual(Array.from({ length: 10_000 }, (_, i) => String(i)));
  });

  it('keeps a FIFO link in order', () => {
    const world = sendMany(1_000, 10, { link: { ...CONSTANT, fifo: true }, faults: [fault] });
    const numbers = notes(world, 1).map(Number);
    expect(numbers.length).toBeGreaterThan(1_000);
    expect(numbers).toEqual(numbers.toSorted((left, right) => left - right));
  });
});

describe('very low probabilities', () => {
  it('have the right rate', () => {
    const world = worldOf({ link: { ...CONSTANT, lossPpm: 300, duplicatePpm: 300 } });
    const link = world.network.link(0, 1);
    for (let i = 0; i < MILLION / 5; i += 1) hostOf(world, 0).send(1, note(''));
    // Four standard deviations.
    expect(Math.abs(world.network.counts.lost - 60)).toBeLessThan(31);
    expect(Math.abs(world.network.counts.duplicated - 60)).toBeLessThan(31);
    expect(link.isPlain).toBe(false);
  });

  it.each([1, 4, 7, 8, 15, 100, 999])('are exact at %i parts per million', (ppm) => {
    const link = worldOf({ link: { ...CONSTANT, lossPpm: ppm, duplicatePpm: ppm } }).network.link(0, 1);
    // Tests all 65,536 values of the random bits, and the additional bits at the threshold.
    const sure = Array.from({ length: 65_536 }, (_, luck) => luck).filter(
      (luck) => luck !== link.lossThreshold && link.isLost(luck),
    );
    const draws = Array.from({ length: 50_000 }, () => link.isLost(link.lossThreshold));
    const seen = ((sure.length + rate(draws, (hit) => hit)) / 65_536) * MILLION;
    // Each value represents 15.3 parts per million. With 50,000 samples, four standard deviations is 0.009 of that.
    expect(Math.abs(seen - ppm)).toBeLessThan(0.14);
    expect(link.isDuplicated(link.duplicateThreshold + 1)).toBe(false);
  });

  it('are not needed on links with the fast path', () => {
    expect(worldOf({ link: { lossPpm: 1_000, duplicatePpm: 20_000 } }).network.link(0, 1).isPlain).toBe(true);
  });
});

describe('a one-way partition with `hold`', () => {
  it('blocks messages in one direction, and delivers them in order when it ends', () => {
    const world = worldOf({
      link: CONSTANT,
      faults: [{ kind: 'one-way-partition', hold: true, at: 1_050, until: 9_000, from: [0], to: [1] }],
    });
    world.runUntil(1_000);
    for (let i = 0; i < 50; i += 1) {
      hostOf(world, 0).send(1, note(String(i)));
      hostOf(world, 1).send(0, note(String(i)));
      world.runUntil(world.nowMicros + 10);
    }
    world.runUntil(8_999);
    expect([notes(world, 1).length, notes(world, 0).length, world.network.counts.blocked]).toEqual([0, 50, 50]);
    world.runUntil(9_000);
    expect(notes(world, 1)).toEqual(Array.from({ length: 50 }, (_, i) => String(i)));
    expect(received(world, 1).every(({ atMicros }) => atMicros === 9_000)).toBe(true);
  });

  it('drops the messages if the receiver is down when the partition ends', () => {
    const world = worldOf({
      link: CONSTANT,
      faults: [
        { kind: 'one-way-partition', hold: true, at: 0, until: 5_000, from: [0], to: [] },
        { kind: 'crash', at: 4_000, until: 6_000, nodes: [1] },
      ],
    });
    world.runUntil(0);
    hostOf(world, 0).send(1, note('for a node that is down'));
    hostOf(world, 0).send(2, note('for one that is not'));
    world.runUntil(10_000);
    expect([notes(world, 1), notes(world, 2)]).toEqual([[], ['for one that is not']]);
    expect(world.network.counts.toDownNode).toBe(1);
  });
});

describe('link faults', () => {
  const kinds: [kind: string, fields: object][] = [
    ['loss', { ppm: 500_000 }],
    ['loss', { ppm: 500_000, burstPpm: 500_000 }],
    ['duplication', { ppm: 500_000, spreadMicros: 10 }],
    ['duplication', { ppm: 500_000, afterMicros: 10 }],
    ['reorder', { ppm: 500_000, windowMicros: 10 }],
    ['slow-link', { extraMicros: 10, microsPerKilobyte: 10 }],
    ['slow-link', { delay: { kind: 'constant', micros: 10 } }],
    ['corruption', { ppm: 500_000 }],
    ['bandwidth', { bytesPerSecond: 10_000 }],
  ];

  it('are all tested here, except for late delivery and faults specific to Node.js processes', () => {
    const known = FAULT_DEFINITIONS.filter(({ family, needs }) => family === 'links' && needs === undefined).map(
      ({ kind }) => kind,
    );
    expect(new Set([...kinds.map(([kind]) => kind), 'late-delivery'])).toEqual(new Set(known));
  });

  it.each(kinds)('count as an effect of their own kind: %s %j', (kind, fields) => {
    const { results } = sendMany(50, 40, { faults: [{ kind, at: 0, ...fields } as Fault] });
    expect([...results.tally.coverage.keys()].filter((name) => name.startsWith('effect/'))).toEqual([`effect/${kind}`]);
  });

  it.each(kinds)('can affect a single direction: %s %j', (kind, fields) => {
    /** Sends 50 messages in each direction, and returns those that arrive. */
    const arrivals = (faults: readonly object[]): unknown[] => {
      const world = worldOf({ link: CONSTANT, faults: faults as Fault[] });
      world.runUntil(0);
      for (let i = 0; i < 50; i += 1) {
        hostOf(world, 0).send(1, note(String(i)));
        hostOf(world, 1).send(0, note(String(i)));
        world.runUntil(world.nowMicros + 40);
      }
      world.runUntil(10_000);
      return [received(world, 1), received(world, 0)];
    };
    const [forward, back] = arrivals([{ kind, at: 0, ...fields, from: [0], to: [1] }]);
    const [healthyForward, healthyBack] = arrivals([]);
    expect(forward).not.toEqual(healthyForward);
    expect(back).toEqual(healthyBack);
  });
});

describe('when several faults apply to a message, the random outcome', () => {
  const burst: Fault = { kind: 'loss', at: 0, ppm: 30_000, burstPpm: 800_000 };
  const corrupt: Fault = { kind: 'corruption', at: 0, ppm: 100_000 };
  const replay: Fault = { kind: 'duplication', at: 0, ppm: 100_000, afterMicros: 1_000_000 };
  const lossy: Fault = { kind: 'loss', at: 0, ppm: 100_000 };
  const cut: Fault = { kind: 'one-way-partition', at: 10_000, until: 20_000, from: [0], to: [1] };

  /** Returns each message's outcomes, indexed by message number. */
  function fates(faults: readonly Fault[]): Map<string, string[]> {
    const byText = new Map<string, string[]>();
    let last = '';
    sendMany(3_000, 10, { link: { ...CONSTANT, lossPpm: 1_000 }, faults }, ({ kind, from, data }) => {
      if (from !== 'n1') return;
      if (kind === 'send') last = (data as { text: string }).text;
      if (kind === 'drop') byText.set(last, [...(byText.get(last) ?? []), (data as { reason: string }).reason]);
      if (kind === 'replay') byText.set(last, [...(byText.get(last) ?? []), kind]);
    });
    return byText;
  }

  const withFate = (all: Map<string, string[]>, fate: string): string[] =>
    [...all].flatMap(([text, each]) => (each.includes(fate) ? [text] : []));

  it.each([
    ['bursts', 'burst', [burst], [corrupt, replay, lossy, cut]],
    ['corruption', 'corrupted', [corrupt], [burst, replay, lossy, cut]],
    ['replay', 'replay', [replay], [burst, corrupt, lossy, cut]],
  ] as const)('for %s does not depend on the other faults', (_, fate, alone, others) => {
    const expected = withFate(fates(alone), fate);
    expect(expected.length).toBeGreaterThan(200);
    const troubled = fates([...alone, ...others]);
    // Another fault may have dropped the message first.
    for (const text of expected) expect(troubled.has(text)).toBe(true);
    for (const text of withFate(troubled, fate)) expect(expected).toContain(text);
    expect(withFate(troubled, fate).length).toBeGreaterThan(100);
  });
});

describe('a corrupted message', () => {
  const fault = (evadesChecksum: boolean): Fault => ({
    kind: 'corruption',
    at: 0,
    until: 5_000,
    ppm: MILLION,
    evadesChecksum,
  });

  it('is dropped by a link with a checksum', () => {
    const world = worldOf({ link: CONSTANT, faults: [fault(false)] });
    world.runUntil(0);
    hostOf(world, 0).send(1, note('pristine'));
    world.runUntil(5_000);
    expect([notes(world, 1), world.network.counts.corrupted]).toEqual([[], 1]);
    hostOf(world, 0).send(1, note('pristine'));
    world.runUntil(6_000);
    expect(notes(world, 1)).toEqual(['pristine']);
  });

  it('is delivered if it evades the checksum, and the original does not change', () => {
    const lines: TraceLine[] = [];
    const world = worldOf({ link: CONSTANT, faults: [fault(true)] }, '1', { trace: (line) => lines.push(line) });
    world.runUntil(0);
    const sent = note('pristine');
    hostOf(world, 0).send(1, sent);
    world.runUntil(1_000);
    expect(sent).toEqual({ type: 'Note', text: 'pristine' });
    const [text] = notes(world, 1) as [string];
    expect(text).toHaveLength(8);
    expect(Array.from(text).filter((character, i) => character !== 'pristine'[i])).toHaveLength(1);
    expect(lines.find(({ kind }) => kind === 'damage')).toMatchObject({
      from: 'n1',
      to: 'n2',
      type: 'Note',
      data: { text },
    });
  });

  it('occurs at the combined rate of the fault and the link', () => {
    const link = { ...CONSTANT, corruptPpm: 100_000 };
    const world = sendMany(20_000, 0, { link, faults: [{ kind: 'corruption', at: 0, ppm: 200_000 }] });
    // 1 - 0.9 * 0.8
    expect(Math.abs(world.network.counts.corrupted / 20_000 - 0.28)).toBeLessThan(0.013);
    expect(received(world, 1)).toHaveLength(20_000 - world.network.counts.corrupted);
    // The link's baseline corruption doesn't count as an effect of the fault.
    expect(Math.abs((world.results.tally.coverage.get('effect/corruption') as number) / 20_000 - 0.18)).toBeLessThan(
      0.011,
    );
  });

  it('is dropped if it has no fields other than its type', () => {
    const world = worldOf({ link: CONSTANT, faults: [fault(true)] });
    world.runUntil(0);
    hostOf(world, 0).send(1, { type: 'Ping' });
    world.runUntil(1_000);
    expect([received(world, 1), world.network.counts.corrupted]).toEqual([[], 1]);
  });

  it('is frozen in strict runs', () => {
    const world = worldOf({ link: CONSTANT, faults: [fault(true)] }, '1', { strict: true });
    world.runUntil(0);
    hostOf(world, 0).send(1, note('pristine'));
    world.runUntil(1_000);
    expect(Object.isFrozen(received(world, 1)[0]?.message)).toBe(true);
  });
});

describe('runs with every link fault', () => {
  const faults: Fault[] = [
    { kind: 'loss', at: 0, until: 900_000, ppm: 10_000, burstPpm: 900_000 },
    { kind: 'corruption', at: 0, until: 1_500_000, ppm: 50_000, evadesChecksum: true },
    { kind: 'duplication', at: 0, until: 1_000_000, ppm: 30_000, afterMicros: 200_000, spreadMicros: 100_000 },
    { kind: 'bandwidth', at: 0, until: 700_000, bytesPerSecond: 20_000, queueMessages: 3, drop: 'random' },
    { kind: 'one-way-partition', hold: true, at: 400_000, until: 600_000, from: [0, 1], to: [] },
    { kind: 'isolation', at: 1_400_000, until: 1_500_000, nodes: [2], hold: true, healSpreadMicros: 200_000 },
  ];
  const scenario = ringScenario({ tokens: 16, faults });

  it('are the same with and without Immer', SLOW, () => {
    for (const seed of ['1', '2', '3']) {
      const direct = runSeed(scenario, seed, { strict: true });
      expect(runSeed(scenario, seed, { strict: true, handlers: 'immer' }).fingerprint).toBe(direct.fingerprint);
      expect(direct.coverage).toMatchObject({
        'network/lost-in-burst': expect.any(Number),
        'network/corrupted': expect.any(Number),
        'network/replayed': expect.any(Number),
        'network/queue-full': expect.any(Number),
        'network/held': expect.any(Number),
      });
    }
  });

  it('leave all links healthy after the faults end', () => {
    const world = worldOf({ programs: Array.from({ length: 5 }, () => inbox()), link: CONSTANT, faults });
    world.runUntil(3_000_000);
    expect(linksOf(world).every((link) => link.isPlain)).toBe(true);
    expect(
      linksOf(world).every(
        (link) =>
          !link.hasImpairments ||
          (link.impairments.blocked.length === 0 && link.impairments.sendQueue.items.length === 0),
      ),
    ).toBe(true);
  });
});
