import { describe, expect, it } from 'vitest';
import { runSeed, type AnyProgram, type Narrator, type Scenario } from '@barksim/sim-core';
import { failureOf } from '../src/failure/examine-failure.ts';
import { storyInLines } from '../src/report/story-text.ts';
import { withStory } from '../src/story/tell-story.ts';
import { tokenRing } from './support/token-ring.mjs';

const ring = tokenRing as unknown as Scenario;

function storyOf(scenario: Scenario, seed: string, bug?: string): string[] {
  const report = runSeed(scenario, seed, bug === undefined ? {} : { bug });
  return storyInLines(withStory(scenario, failureOf(scenario, report)!).story!);
}

/** Keeps a value in memory only. */
const server: AnyProgram = {
  kind: 'server',
  messageTypes: ['write', 'read', 'answer'],
  timerTypes: [],
  start: () => ({ value: 0 }),
  onMessage(state, message, from, host) {
    if (message.type === 'write') state.value = message.value;
    host.send(from, { type: 'answer', value: state.value });
  },
  onTimer() {},
};

/** Writes 7 at 10 ms, and reads at 100 ms and 200 ms. */
const client: AnyProgram = {
  kind: 'client',
  messageTypes: ['write', 'read', 'answer'],
  timerTypes: ['write', 'read'],
  start(host) {
    host.after(10_000, { type: 'write' });
    for (const at of [100_000, 200_000]) host.after(at, { type: 'read' });
    return { operation: 0 };
  },
  onMessage: (state, message, _from, host) => host.history.ok(state.operation, message.value),
  onTimer(state, { type }, host) {
    const value = type === 'write' ? { value: 7 } : {};
    state.operation = host.history.invoke({ f: type, ...value });
    host.send(0, { type, ...value });
  },
};

const forgetful: Scenario = {
  ...ring,
  name: 'test/forgetful',
  draw: () => ({ settings: {}, faults: [{ kind: 'crash', nodes: [0], at: 150_000, until: 160_000 }] }),
  build: (plan) => ({
    ...ring.build({ settings: { size: 1 }, faults: plan.faults }),
    nodes: [
      { name: 'server', program: server, options: {} },
      { name: 'client', program: client, options: {} },
    ],
    observer: ({ history }, report) => ({
      afterEvent() {
        const wrong = history.ended.find(({ outcome, result }) => outcome === 'ok' && result !== 7);
        if (wrong !== undefined) report.violation('reads', 'client reads 7', `client reads ${wrong.result}`, [1]);
      },
      save: () => null,
      load() {},
    }),
  }),
};

function ringWith(narrator: Narrator): Scenario {
  const build: Scenario['build'] = (plan, bug) => {
    const spec = ring.build(plan, bug);
    return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, narrator })) };
  };
  return { ...ring, build };
}

describe('the story of a failure', () => {
  it('tells operations, faults and lost values of a system that it does not know', () => {
    expect(storyOf(forgetful, '0')).toEqual([
      '#2 server handles write { value: 7 } from client: value changes from 0 to 7',
      '#3 client: write 7 -> 7',
      '#5 server handles read from client, and sends answer { value: 7 } to client',
      '#6 client: read -> 7',
      '#7 Fault crash: nodes server, until 0.160000s',
      '#8 server restarts: value changes from 7 to 0',
      '#10 server handles read from client, and sends answer { value: 0 } to client',
      '#11 client: read -> 0',
      'server: value is 0',
    ]);
  });

  it('tells which messages were lost', () => {
    expect(storyOf(ring, '0', 'D1')).toContainEqual(
      expect.stringMatching(/^#\d+ n\d handles PassOn: .* \[lost: Token to n\d\]$/),
    );
  });

  it('uses the words of a narrator', () => {
    const narrator: Narrator<{ turn: number; isHolding: boolean }> = {
      event: ({ node, before, after }) =>
        after.isHolding && !before.isHolding
          ? [{ text: `${node} takes the token of turn ${after.turn}`, importance: 3 }]
          : [],
      node: ({ turn }) => `is at turn ${turn}`,
    };
    const story = storyOf(ringWith(narrator), '0', 'D1');
    expect(story).toContain('#86 n1 takes the token of turn 25 [6 times like this since #14]');
    expect(story).toContain('n1: is at turn 25');
  });

  it('says why a narrator fails', () => {
    const event = (): never => {
      throw new Error('no words');
    };
    expect(storyOf(ringWith({ event }), '0', 'D1')).toEqual(['#86 cannot tell the story: Error: no words']);
  });
});

it('has nothing to tell about a run that fails at boot', () => {
  const boot = (): never => {
    throw new Error('no settings');
  };
  const scenario: Scenario = {
    ...forgetful,
    build(plan) {
      const built = forgetful.build(plan);
      return { ...built, nodes: built.nodes.map((node) => ({ ...node, program: { ...server, start: boot } })) };
    },
  };
  const failure = failureOf(scenario, runSeed(scenario, '1'))!;
  expect(failure.violation.eventIndex).toBe(0);
  expect(withStory(scenario, failure).story).toBeUndefined();
});
