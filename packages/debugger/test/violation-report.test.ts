import { describe, expect, it } from 'vitest';
import { failureOf, runSeed } from '@barksim/sim-core';
import { formatTraceLines } from '../src/report/trace-text.ts';
import { PLAIN } from '../src/report/style.ts';
import { describeFailure } from '../src/report/violation-report.ts';
import { withStory } from '../src/story/tell-story.ts';
import { relayScenario } from './support/relay-scenario.ts';

const scenario = relayScenario(19);
const options = { lastEvents: 60 };
const failure = failureOf(scenario, runSeed(scenario, '0', options), options)!;

describe('the report of a violation', () => {
  it('shows the violation, the last events and the command that reproduces it', () => {
    expect(describeFailure(failure, 'barksim replay relay.json', { width: 80, events: 3 })).toMatchInlineSnapshot(`
      "Violation relay/modest
        expected  at most 19 rumors
        seen      20 rumors
        at        event 198, at 1.200279s of virtual time
        nodes     n2
        run       test/relay, seed 0, fingerprint 90aa8d17f3997ea2

      The last events
        #196  1.200000s  n1  timer tell
                           n1  invoke  { id: 33, operation: { f: 'tell', text: 'n1-...
                           n1 -> n2  rumor  { text: 'n1-11' }
                           n1 -> n3  rumor  { text: 'n1-11' }
                           n1  return  ok  { id: 33, result: 12 }
                           note:  told n1-11
        #197  1.200233s  n2 <- n1  rumor  { text: 'n1-11' }
        #198  1.200279s  n2 <- n3  rumor  { text: 'n3-11' }
                           violation of relay/modest

      Replay: barksim replay relay.json"
    `);
  });

  it('counts and tells the messages that the shrinker has dropped', () => {
    const plan = { settings: {}, faults: [], interventions: [{ on: 'n1>n2 *', action: 'drop' } as const] };
    const found = failureOf(scenario, runSeed(scenario, '0', { plan }))!;
    const report = describeFailure(withStory(scenario, { ...found, foundIn: { events: 900 } }), undefined);
    expect(report).toContain('events, 1 fault; 900 events before shrinking');
    expect(report).toContain('Fault drop: every message from n1 to n2');
  });

  it('does not exceed its width', () => {
    const wide = { ...failure, violation: { ...failure.violation, seen: 'a very long sentence '.repeat(20).trim() } };
    const lines = describeFailure(wide, 'barksim replay', { width: 60, events: 60 }).split('\n');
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
    expect(report).toContain('<Violation> *relay/modest*');
    expect(report).toContain('<violation of relay/modest>');
  });
});

describe('formatTraceLines', () => {
  const at = { i: 7, atMicros: 1_500_000 };

  it('indents the effects of an event below it', () => {
    const lines = [
      { ...at, kind: 'timer', node: 'n1', type: 'Tick', data: { type: 'Tick' } },
      { ...at, kind: 'send', from: 'n1', to: 'n2', type: 'Vote', data: { type: 'Vote', term: 3, log: [1, 2] } },
      { ...at, kind: 'drop', from: 'n1', to: 'n2', type: 'Vote', data: { reason: 'cut' } },
      { ...at, kind: 'note', node: 'n1', data: 'became leader' },
    ];
    expect(formatTraceLines(lines, { style: PLAIN, width: 80, nodeNames: ['n1', 'n2', 'n3'] })).toEqual([
      '  #7  1.500000s  n1  timer Tick',
      '                   n1 -> n2  Vote  { term: 3, log: [ 1, 2 ] }',
      '                   n1 -> n2  Vote  lost (cut)',
      '                   note:  became leader',
    ]);
  });

  it('describes faults and syncs', () => {
    const lines = [
      { ...at, kind: 'fault', type: 'crash', data: { kind: 'crash', at: 5, until: 2_000_000, nodes: [2] } },
      { ...at, kind: 'heal', type: 'loss', data: { kind: 'loss', at: 5, ppm: 7, from: [], to: ['leader'] } },
      { ...at, kind: 'fault', type: 'partition', data: { kind: 'partition', at: 5, groups: [[0, 1], [2]] } },
      { ...at, kind: 'sync', node: 'n2' },
      { ...at, kind: 'boot', node: 'n3' },
    ];
    expect(
      formatTraceLines(lines, { style: PLAIN, width: 80, nodeNames: ['n1', 'n2', 'n3'] }).map((line) => line.slice(17)),
    ).toEqual([
      'fault crash  until 2.000000s, nodes n3',
      'heal loss  ppm 7, from all others, to leader',
      'fault partition  groups {n1 n2} {n3}',
      'n2  sync ends',
      '  n3  boot',
    ]);
  });

  it('describes impaired links and partitions', () => {
    const between = { ...at, from: 'n1', to: 'n2', type: 'Vote' };
    const lines = [
      { ...between, kind: 'drop', data: { reason: 'burst' } },
      { ...between, kind: 'drop', data: { reason: 'queue-full' } },
      { ...between, kind: 'hold' },
      { ...between, kind: 'replay' },
      { ...between, kind: 'damage', data: { type: 'Vote', term: 19 } },
      {
        ...at,
        kind: 'fault',
        type: 'partial-partition',
        data: {
          kind: 'partial-partition',
          at: 5,
          pairs: [
            [0, 1],
            [1, 2],
          ],
          hold: true,
        },
      },
      {
        ...at,
        kind: 'heal',
        type: 'bridge-partition',
        data: { kind: 'bridge-partition', at: 5, bridge: 1, groups: [[0], [2]] },
      },
    ];
    expect(
      formatTraceLines(lines, { style: PLAIN, width: 100, nodeNames: ['n1', 'n2', 'n3'] }).map((line) =>
        line.slice(17).trim(),
      ),
    ).toEqual([
      'n1 -> n2  Vote  lost (burst)',
      'n1 -> n2  Vote  lost (queue-full)',
      'n1 -> n2  Vote  blocked: link is clogged',
      'n1 -> n2  Vote  duplicated; the copy arrives much later',
      'n1 -> n2  Vote  corrupted in flight:  { term: 19 }',
      'fault partial-partition  pairs {n1 n2} {n2 n3}, hold true',
      'heal bridge-partition  bridge n2, groups {n1} {n3}',
    ]);
  });
});
