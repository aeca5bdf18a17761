import type { AnyProgram, Plan, Scenario } from '@barksim/sim-core';
import { Mask } from '@barksim/wire';
import { describe, expect, it } from 'vitest';
import type { DebugTarget } from '../src/index.ts';
import { answerTo } from './support/debug-script.ts';
import { relayProgram, relayScenario } from './support/relay-scenario.ts';

const target: DebugTarget = { scenario: relayScenario(25), seed: '7' };

describe('state', () => {
  it("shows a node's state, including Maps and Sets", async () => {
    expect(await answerTo(target, 'goto 13', 'state n3')).toBe(
      [
        'n3: {',
        "  rumors: [ 'n1-0', 'n2-0' ],",
        '  heardFrom: Map(2) { 0 => 1, 1 => 1 },',
        '  asked: Set(1) { 1 },',
        '  nextRumor: 1',
        '}',
      ].join('\n'),
    );
  });

  it('shows the value at a path of fields, indexes and Map keys', async () => {
    expect(await answerTo(target, 'goto 13', 'state n3 rumors[1]')).toBe("n3 rumors[1]: 'n2-0'");
    expect(await answerTo(target, 'goto 13', 'state n3 heardFrom.1')).toBe('n3 heardFrom[1]: 1');
  });

  it("defaults to the current event's node", async () => {
    expect(await answerTo(target, 'goto 13', 'state')).toMatch(/^n3: /);
  });

  it('shows the last state of a node that is down', async () => {
    expect(await answerTo(target, 'next crash', 'state n2 nextRumor')).toBe('n2 nextRumor (down; last state): 4');
  });

  it('suggests a name if a node or field is unknown', async () => {
    expect(await answerTo(target, 'goto 13', 'state n3 rumros')).toBe(
      'error: the state has no "rumros"; did you mean rumors?',
    );
    expect(await answerTo(target, 'goto 13', 'state n3 x')).toBe(
      'error: the state has no "x": expected one of rumors, heardFrom, asked, nextRumor',
    );
    expect(await answerTo(target, 'goto 13', 'state n3 rumors[')).toContain('invalid path');
    expect(await answerTo(target, 'state n7')).toBe("error: unknown node 'n7'; did you mean n1 or n2 or n3?");
    expect(await answerTo(target, 'state')).toBe('error: this event has no node: expected one of n1, n2, n3');
  });
});

describe('changed', () => {
  it('shows the old and the new value of each path', async () => {
    expect(await answerTo(target, 'violation', 'changed')).toBe(
      ['n2 changed:', '  heardFrom[0]  8 -> 9', "  rumors[25]    new: 'n1-14'"].join('\n'),
    );
  });

  it('shows new members of a Set', async () => {
    expect(await answerTo(target, 'goto 13', 'changed')).toBe('n3 changed:\n  asked  new: 1');
  });

  it('reports that the handler threw', async () => {
    const program = { ...relayProgram, onMessage: () => expect.unreachable() };
    const build: Scenario['build'] = (...args) => {
      const spec = target.scenario.build(...args);
      return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, program })) };
    };
    const throwing = { ...target, scenario: { ...target.scenario, build } };
    expect(await answerTo(throwing, 'violation', 'changed')).toMatch(/^The handler threw/);
  });

  it('reports that an event did not run a handler', async () => {
    expect(await answerTo(target, 'next partition', 'changed')).toBe('This event did not run a handler.');
  });
});

describe('the other commands', () => {
  it('show messages in flight and pending timers, sorted by time', async () => {
    expect(await answerTo(target, 'goto 2', 'flight')).toMatch(/^ {2}arrives 0\.10\d+s {2}n\d -> n\d {2}rumor/);
    expect(await answerTo(target, 'goto 2', 'flight n1')).not.toMatch(/n2 -> n3|n3 -> n2/);
    expect(await answerTo(target, 'flight')).toBe('No messages in flight.');
    const fires = (await answerTo(target, 'goto 13', 'timers'))
      .split('\n')
      .map((line) => /fires (\S+)s/.exec(line)?.[1]);
    expect(fires).toEqual(fires.toSorted());
    expect(fires).toHaveLength(3);
  });

  it('show which data on a disk is durable', async () => {
    expect(await answerTo(target, 'goto 13', 'disk n1')).toBe(
      [
        'n1: 2 writes are not durable, sync in progress',
        '  log rumors  1..2, durable: 1..1',
        "    1  'n3-0'",
        "    2  'n2-0'  (not durable)",
        '  cell count  { count: 2 }',
        '    not durable; durable value: { count: 1 }',
      ].join('\n'),
    );
    expect(await answerTo(target, 'disk n1')).toBe('n1: all durable\n  log rumors  empty, durable: none');
  });

  it("show each clock's offset and drift", async () => {
    expect(await answerTo(target, 'goto 13', 'clocks')).toContain(
      'n3  wall 0.111656s  (+0.010020s)  monotonic 0.101656s  drifts 200 ppm',
    );
  });

  it("show each fault's status and node names", async () => {
    const answer = await answerTo(target, 'next crash', 'faults');
    expect(answer).toMatch(/active +crash +at 0\.450000s, on n2 until 0\.650000s/);
    expect(answer).toMatch(/pending +partition +at 0\.899950s, between \{n1\} and \{n3\} until 1\.099950s/);
    expect(await answerTo(target, 'next heal', 'faults')).toMatch(/over +crash/);
  });

  it('show dropped and delayed messages, triggered faults, and long fault lists', async () => {
    const plan: Plan = {
      settings: {},
      faults: [{ kind: 'call-fault', at: 1_500_000, until: 1_600_000, nodes: [2], action: 'delay', durationMicros: 9 }],
      triggers: [
        { when: 'changes:nextRumor', nodes: [1], rareMicros: 2_000_000, fault: { kind: 'pause', nodes: ['it'] } },
      ],
      interventions: [
        { on: 'n1>n3 *', action: 'drop' },
        ...Array.from(
          { length: 70 },
          (_, at) => ({ on: `n1>n2 rumor #${at + 1}`, action: 'delay', delayMicros: 5 }) as const,
        ),
      ],
    };
    const answer = await answerTo({ ...target, plan }, 'goto 1s', 'faults');
    expect(answer).toMatch(/pending +call-fault +at 1\.500000s/);
    expect(answer).toMatch(/active +pause +at [\d.]+s, on n2/);
    expect(answer).toMatch(/active +drop +n1>n3 \*/);
    expect(answer).toMatch(/over +delay +n1>n2 rumor #1, by 0\.000005s/);
    expect(answer).toMatch(/pending +delay +n1>n2 rumor #70/);
  });

  it('show client operations', async () => {
    expect(await answerTo(target, 'goto 13', 'history 1')).toBe(
      ['3 operations so far, 0 open', "  3  n1  { f: 'tell', text: 'n1-0' }  ok  1  0.100000s .. 0.100000s"].join('\n'),
    );
  });

  it('show the position, the nodes and the violation', async () => {
    const answer = await answerTo(target, 'next crash', 'where');
    expect(answer).toContain('Event 85 of 263, 0.450000s of 1.500731s.');
    expect(answer).toMatch(/n2 +relay +down/);
    expect(answer).toContain('VIOLATION of relay/modest on n2 (event 263, 1.500731s)');
  });

  it('list the events around the current one', async () => {
    const lines = (await answerTo(target, 'goto 12', 'list 2')).split('\n');
    expect(lines.map((line) => /^(>?) *#(\d+)/.exec(line)?.slice(1))).toEqual([
      ['', '10'],
      ['', '11'],
      ['>', '12'],
      ['', '13'],
      ['', '14'],
    ]);
  });

  it('show messages that were dropped by a partition or a crash', async () => {
    expect(await answerTo(target, 'goto 87', 'list 0')).toContain('n3 -> n2  rumor  lost (down)');
    expect(await answerTo(target, 'goto 162', 'list 0')).toContain('n1 -> n3  rumor  lost (cut)');
  });
});

it.each(['flight', 'timers', 'history'])('%s masks credentials', async (command) => {
  const password = 'hunter2hunter2';
  const program: AnyProgram = {
    ...relayProgram,
    onTimer(_state, _timer, host) {
      host.history.invoke({ f: 'login', password });
      host.send((host.id + 1) % 3, { type: 'thanks', password });
      host.after(500_000, { type: 'tell', password });
    },
  };
  const build: Scenario['build'] = (plan) => {
    const spec = target.scenario.build(plan);
    return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, program })) };
  };
  const scenario: Scenario = { ...target.scenario, build, createMask: (learned) => new Mask(learned) };
  expect(await answerTo({ ...target, scenario }, 'goto 1', command)).toContain("password: '**************'");
});
