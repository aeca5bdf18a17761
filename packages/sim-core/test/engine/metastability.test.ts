/**
 * Simulates a small metastable failure (Bronson et al., HotOS 2021). Clients time out and retry, but the server still
 * processes the old requests. After a short slowdown, the server stays overloaded.
 */
import { describe, expect, it } from 'vitest';
import { sized, SLOW } from '../../../../testing/test-kit.ts';
import { MILLISECOND, SECOND, type AnyProgram, type Fault, type Micros, type Scenario } from '../../src/index.ts';
import { WorldSource } from '../../src/internal.ts';
import { scenarioOf } from '../support/inbox-worlds.ts';

/** Replies to every request, even if the client has given up. */
const server: AnyProgram = {
  kind: 'server',
  messageTypes: ['Request', 'Reply'],
  timerTypes: [],
  start: () => ({ answered: 0 }),
  onMessage(state, message, from, host) {
    state.answered += 1;
    host.send(from, { type: 'Reply', attempt: message.attempt });
  },
  onTimer() {},
};

const PERIOD: Micros = 100 * MILLISECOND;
const TIMEOUT: Micros = 50 * MILLISECOND;

/** Starts a request every `PERIOD`. After a timeout, retries immediately or with exponential backoff. */
const client: AnyProgram = {
  kind: 'client',
  messageTypes: ['Request', 'Reply'],
  timerTypes: ['Begin', 'GiveUp', 'Retry'],
  start(host) {
    host.after(host.random.int(0, PERIOD), { type: 'Begin' });
    return { attempt: 0, waitsFor: 0, failures: 0, goodput: 0, goodputSince: 0 };
  },
  onMessage(state, message) {
    if (message.attempt !== state.waitsFor) return;
    state.waitsFor = 0;
    state.failures = 0;
    state.goodput += 1;
  },
  onTimer(state, timer, host) {
    const ask = (): void => {
      state.waitsFor = ++state.attempt;
      host.send(0, { type: 'Request', attempt: state.attempt });
      host.after(TIMEOUT, { type: 'GiveUp', attempt: state.attempt });
    };
    if (timer.type === 'Begin') {
      host.after(PERIOD, { type: 'Begin' });
      if (state.waitsFor === 0 && state.failures === 0) ask();
    } else if (timer.type === 'Retry') {
      ask();
    } else if (state.waitsFor === timer.attempt) {
      state.waitsFor = 0;
      state.failures += 1;
      const pause = state.backsOff ? Math.min(PERIOD * 2 ** state.failures, 5 * SECOND) : 0;
      host.after(pause === 0 ? 0 : host.random.int(pause / 2, pause), { type: 'Retry' });
    }
  },
};

const CLIENTS = 70;
const TRIGGER: Fault = { kind: 'slow-node', at: 5 * SECOND, until: 6 * SECOND, nodes: [0], percent: 400 };

/** A server with a capacity of 1,000 requests per second, and clients that send 700. */
function overload(backsOff: boolean, faults: readonly Fault[]): Scenario {
  const program: AnyProgram = { ...client, start: (host, options) => ({ ...client.start(host, options), backsOff }) };
  return scenarioOf({
    programs: [server, ...Array.from({ length: CLIENTS }, () => program)],
    nodes: [
      { capacity: { workers: 1, queueLimit: 200, dropPolicy: 'newest', service: { kind: 'constant', micros: 1_000 } } },
    ],
    faults,
    durationMicros: 30 * SECOND,
  });
}

/** Counts useful replies and processed requests in the last 10 of 30 seconds. */
function lastTenSeconds(
  backsOff: boolean,
  faults: readonly Fault[],
  seed: string,
): { goodput: number; work: number; queue: number } {
  const world = new WorldSource(overload(backsOff, faults), seed, {}).create();
  world.bootAll();
  const sums = (): { goodput: number; work: number } => {
    const clients = world.nodes.slice(1).map(({ state }) => state.goodput as number);
    return { goodput: clients.reduce((a, b) => a + b), work: world.view.stateOf(0).answered };
  };
  world.runUntil(20 * SECOND);
  const before = sums();
  world.runUntil(30 * SECOND);
  const after = sums();
  return {
    goodput: after.goodput - before.goodput,
    work: after.work - before.work,
    queue: world.view.queueLengthOf(0),
  };
}

describe.each(['1', '2', '3'].slice(0, sized(1, 3)))('a server near its capacity, seed %s', SLOW, (seed) => {
  it('handles the normal load', () => {
    const { goodput, work, queue } = lastTenSeconds(false, [], seed);
    expect(goodput).toBeGreaterThan(6_900);
    expect(Math.abs(work - goodput)).toBeLessThan(10);
    expect(queue).toBeLessThan(20);
  });

  it('stays overloaded after a one-second slowdown if clients retry immediately', () => {
    const { goodput, work, queue } = lastTenSeconds(false, [TRIGGER], seed);
    expect(work).toBeGreaterThan(9_900);
    expect(goodput).toBeLessThan(700);
    expect(queue).toBeGreaterThan(40);
  });

  it('recovers if clients back off', () => {
    const { goodput, queue } = lastTenSeconds(true, [TRIGGER], seed);
    expect(goodput).toBeGreaterThan(6_800);
    expect(queue).toBeLessThan(20);
  });
});
