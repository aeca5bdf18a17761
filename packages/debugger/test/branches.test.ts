import {
  QUIET_LINK,
  runSeed,
  SECOND,
  Timeline,
  type Scenario,
  type TimelineEvent,
  type TraceLine,
} from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { ChangeError, type BranchChange } from '../src/branches/change.ts';
import { runBranch } from '../src/branches/run-branch.ts';
import { relayScenario } from './support/relay-scenario.ts';

const scenario = relayScenario(25);
const timeline = new Timeline(scenario, '7');

function findEvent(accepts: (header: TraceLine) => boolean): number {
  return timeline.findNext(200, accepts) as number;
}

const rumor = findEvent(({ kind, type }) => kind === 'message' && type === 'rumor');
const timer = findEvent(({ kind }) => kind === 'timer');

function eventsOf(change: BranchChange): TimelineEvent[] {
  const branch = runBranch(timeline, change).timeline;
  return Array.from({ length: branch.totalEvents + 1 }, (_, index) => branch.eventAt(index));
}

function payloadsOf(events: readonly TimelineEvent[], event: number): TimelineEvent[] {
  const { kind, node, data } = timeline.eventAt(event).header;
  return events.filter(({ header }) => header.kind === kind && header.node === node && isEqual(header.data, data));
}

function isEqual(left: unknown, right: unknown): boolean {
  return JSON.stringify(left) === JSON.stringify(right);
}

describe('a branch', () => {
  it('can drop a message', () => {
    const branch = runBranch(timeline, { action: 'drop', event: rumor });
    expect(branch.firstDifference).toBe(rumor);
    expect(branch.sentence).toMatch(/^without n\d's rumor to n\d: /);
    expect(payloadsOf(eventsOf({ action: 'drop', event: rumor }), rumor)).toEqual([]);
  });

  it('can delay or duplicate a message', () => {
    const { atMicros } = timeline.eventAt(rumor);
    const [delayed, ...others] = payloadsOf(
      eventsOf({ action: 'delay', event: rumor, delayMicros: SECOND / 10 }),
      rumor,
    );
    expect(others).toEqual([]);
    expect(delayed?.atMicros).toBe(atMicros + SECOND / 10);
    expect(payloadsOf(eventsOf({ action: 'duplicate', event: rumor }), rumor)).toHaveLength(2);
  });

  it('can fire a timer early, late or never', () => {
    const { atMicros, header } = timeline.eventAt(timer);
    const nextTimer = (change: BranchChange): number | undefined =>
      eventsOf(change).find(
        (event) => event.atMicros >= atMicros && event.header.kind === 'timer' && event.header.node === header.node,
      )?.atMicros;
    expect(nextTimer({ action: 'delay', event: timer, delayMicros: 1_000 })).toBeGreaterThan(atMicros + 990);
    expect(nextTimer({ action: 'drop', event: timer })).toBeUndefined();
    expect(runBranch(timeline, { action: 'fire', event: timer }).firstDifference).toBeLessThan(timer);
  });

  it('can add a crash or remove a fault', () => {
    const crashed = eventsOf({ action: 'crash', event: 5, node: 2 });
    expect(crashed.find(({ header }) => header.kind === 'fault')).toMatchObject({
      atMicros: timeline.eventAt(5).atMicros + 1,
      header: { type: 'crash', data: { nodes: [2] } },
    });
    const faults = (events: readonly TimelineEvent[]): string[] =>
      events.filter(({ header }) => header.kind === 'fault').map(({ header }) => header.type as string);
    expect(faults(eventsOf({ action: 'without', fault: 0 }))).toEqual(['partition']);
  });

  it('can use different random numbers after an event', () => {
    const build: Scenario['build'] = (plan) => ({ ...scenario.build(plan), network: { defaults: QUIET_LINK } });
    const withRandomDelays = new Timeline({ ...scenario, build }, '7');
    const event = withRandomDelays.findNext(200, ({ kind }) => kind === 'timer')! - 1;
    const branch = runBranch(withRandomDelays, { action: 'reseed', event, seed: 'other' });
    expect(branch.firstDifference).toBeGreaterThan(event);
    expect(branch.firstDifference).toBeLessThan(event + 20);
  });

  it('can be reproduced from its plan', () => {
    const { plan, untilMicros, violation } = runBranch(timeline, { action: 'drop', event: rumor }).timeline;
    expect(runSeed(scenario, '7', { plan, untilMicros }).violations).toEqual([violation]);
  });

  it('rejects changes that do not apply', () => {
    const problem = (change: BranchChange): string => {
      try {
        return runBranch(timeline, change).sentence;
      } catch (error) {
        if (error instanceof ChangeError) return error.message;
        throw error;
      }
    };
    expect(problem({ action: 'fire', event: rumor })).toBe(`event ${rumor} does not handle a timer`);
    expect(problem({ action: 'duplicate', event: timer })).toBe(`event ${timer} does not handle a message`);
    expect(problem({ action: 'drop', event: 0 })).toBe('event 0 does not handle a message or a timer');
  });
});
