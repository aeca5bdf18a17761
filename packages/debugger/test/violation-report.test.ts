import { describe, expect, it } from 'vitest';
import { failureOf, QUIET_LINK, runSeed, type NodeProgram, type Scenario } from '@barksim/sim-core';
import { describeFailure } from '../src/report/violation-report.ts';
import { withStory } from '../src/story/build-story.ts';
import { relayScenario } from './support/relay-scenario.ts';

const scenario = relayScenario(19);
const failure = failureOf(scenario, runSeed(scenario, '0'), {})!;

describe('a violation report', () => {
  it('shows the violation and the command that reproduces it', () => {
    const report = describeFailure(failure, 'barksim replay relay.json', { width: 80 });
    expect(report.replace(failure.fingerprint, 'FINGERPRINT')).toMatchInlineSnapshot(`
      "Violated: relay/modest
        expected  at most 19 rumors
        seen      20 rumors
        at        event 200, at 1.200731s of virtual time
        nodes     n2
        run       test/relay, seed 0, fingerprint FINGERPRINT

      Replay: barksim replay relay.json"
    `);
  });

  it('counts and lists the messages that the shrinker dropped', () => {
    const plan = { settings: {}, faults: [], interventions: [{ on: 'n1>n2 *', action: 'drop' } as const] };
    const found = failureOf(scenario, runSeed(scenario, '0', { plan }))!;
    const report = describeFailure(withStory(scenario, { ...found, foundIn: { events: 900 } }), undefined);
    expect(report).toContain('events, 1 fault; 900 events before shrinking');
    expect(report).toContain('Fault (drop): every message from n1 to n2');
  });

  it('says so if shrinking removed no events', () => {
    const foundIn = { events: failure.violation.eventIndex };
    expect(describeFailure({ ...failure, foundIn }, undefined)).toContain('; not shortened by shrinking');
  });

  it('does not exceed its width', () => {
    const wide = { ...failure, violation: { ...failure.violation, seen: 'a very long sentence '.repeat(20).trim() } };
    const lines = describeFailure(wide, 'barksim replay', { width: 60 }).split('\n');
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(60);
    expect(lines.filter((line) => line.includes('a very long')).length).toBeGreaterThan(5);
  });

  it('uses the given style', () => {
    const style = {
      bad: (text: string) => `<${text}>`,
      strong: (text: string) => `*${text}*`,
      faint: (text: string) => text,
    };
    const report = describeFailure(failure, 'barksim replay', { style });
    expect(report).toContain('<Violated:> *relay/modest*');
  });
});

describe('a shrunk failure', () => {
  function needsReordering(holds: (values: number[]) => boolean): boolean {
    const program: NodeProgram<number[], { type: 'number'; value: number }, never, undefined> = {
      kind: 'numbers',
      messageTypes: ['number'],
      timerTypes: [],
      start(host) {
        if (host.id === 0) for (let value = 0; value < 10; value += 1) host.send(1, { type: 'number', value });
        return [];
      },
      onTimer() {},
      onMessage(values, { value }) {
        if (values.push(value) === 10 && !holds(values)) throw new Error('wrong numbers');
      },
    };
    const nodes = ['n1', 'n2'].map((name) => ({ name, program, options: undefined }));
    const numbers: Scenario = {
      ...scenario,
      draw: () => ({ settings: {}, faults: [] }),
      build: (plan) => ({ disk: scenario.build(plan).disk, nodes, network: { defaults: QUIET_LINK } }),
      describeAssumptions: (_plan, isReordered) => (isReordered() ? ['messages arrive in order'] : []),
    };
    const found = failureOf(numbers, runSeed(numbers, '0'))!;
    const report = describeFailure(withStory(numbers, { ...found, foundIn: { events: 900 } }), undefined);
    return report.includes('messages arrive in order');
  }

  it('can need reordering without any fault', () => {
    expect(needsReordering((values) => values.every((value, at) => value === at))).toBe(true);
  });

  it("doesn't need reordering if it also happens with ordered messages", () => {
    expect(needsReordering(() => false)).toBe(false);
  });
});
