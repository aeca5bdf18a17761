import { describe, expect, it } from 'vitest';
import { runSeed, type DelayShape, type LinkOptions } from '../../src/index.ts';
import { ringScenario } from '../support/ring.ts';

const run = (link: Partial<LinkOptions>) => () => runSeed(ringScenario({ link }), '1', { untilMicros: 1000 });

describe('invalid network options are rejected', () => {
  it.each<[string, Partial<LinkOptions>]>([
    ['`lossPpm` in the network is 1000001; expected parts per million', { lossPpm: 1_000_001 }],
    ['`duplicatePpm` in the network is -1; expected parts per million', { duplicatePpm: -1 }],
    ['`reorderPpm` in the network is 0.5; expected parts per million', { reorderPpm: 0.5 }],
    ['`duplicateSpreadMicros` in the network is -1; expected microseconds', { duplicateSpreadMicros: -1 }],
    [
      '`duplicateSpreadMicros` in the network is 5000000000; expected microseconds',
      { duplicateSpreadMicros: 5_000_000_000 },
    ],
    ['`reorderWindowMicros` in the network is NaN; expected microseconds', { reorderWindowMicros: Number.NaN }],
    ['`corruptPpm` in the network is 1.5; expected parts per million', { corruptPpm: 1.5 }],
    [
      '`burstLoss.leavePpm` in the network is -1; expected parts per million',
      { burstLoss: { enterPpm: 1, leavePpm: -1, badLossPpm: 1, goodLossPpm: 0 } },
    ],
    ['`bytesPerSecond` in the network is 0; expected an integer >= 1', { bytesPerSecond: 0 }],
    [
      '`queueLimit.messages` in the network is -1; expected an integer >= 0',
      { queueLimit: { messages: -1, drop: 'newest' } },
    ],
    [
      '`queueLimit.bytes` in the network is 0.5; expected an integer >= 0',
      { queueLimit: { bytes: 0.5, drop: 'newest' } },
    ],
    [
      '`queueLimit.drop` in the network is "middle"; expected one of newest, oldest, random',
      { queueLimit: { drop: 'middle' as 'newest' } },
    ],
  ])('%s', (message, link) => {
    expect(run(link)).toThrow(message);
  });

  it.each<[string, DelayShape]>([
    ['`delay.micros` in the network is -5; expected microseconds, an integer >= 0', { kind: 'constant', micros: -5 }],
    [
      '`delay.maxMicros` in the network is 8; expected at least 9 (its "minMicros")',
      { kind: 'uniform', minMicros: 9, maxMicros: 8 },
    ],
    [
      '`delay.maxMicros` in the network is 8; expected at least 9 (its "minMicros")',
      { kind: 'heavy-tailed', minMicros: 9, maxMicros: 8 },
    ],
    ['`delay.meanMicros` in the network is -1', { kind: 'exponential', minMicros: 1, meanMicros: -1, maxMicros: 8 }],
    [
      '`delay.slowPpm` in the network is 2000000; expected parts per million',
      { kind: 'bimodal', fastMinMicros: 1, fastMaxMicros: 2, slowMinMicros: 3, slowMaxMicros: 4, slowPpm: 2_000_000 },
    ],
    [
      '`delay.kind` in the network is "gamma"; expected one of constant, uniform',
      { kind: 'gamma' } as unknown as DelayShape,
    ],
  ])('%s', (message, delay) => {
    expect(run({ delay })).toThrow(message);
  });

  it('with a message that identifies the link', () => {
    const network = {
      defaults: ringScenario().build({ settings: {}, faults: [] }).network.defaults,
      links: [{ from: 1, to: 2, options: { lossPpm: 2e6 } }],
    };
    expect(() => runSeed(ringScenario({ spec: { network } }), '1')).toThrow(
      '`lossPpm` in the link n2>n3 is 2000000; expected parts per million',
    );
  });
});

describe('other invalid options are rejected', () => {
  it('an invalid sync duration', () => {
    const spec = { disk: { syncMinMicros: 5, syncMaxMicros: 4 } };
    expect(() => runSeed(ringScenario({ spec }), '1')).toThrow(
      'disk.syncMaxMicros is 4; expected at least 5 (its "syncMinMicros"), and at most 4000000000 more',
    );
  });

  it('an invalid end time', () => {
    expect(() => runSeed(ringScenario(), '1', { untilMicros: -1 })).toThrow(
      'the end of the run (untilMicros) is -1; expected microseconds, an integer >= 0',
    );
  });
});
