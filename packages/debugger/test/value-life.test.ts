/** Tests that the story for a bad read shows what happened to the write that it missed. */
import { describe, expect, it } from 'vitest';
import { failureOf, runSeed, type AnyProgram, type Fault, type Scenario } from '@barksim/sim-core';
import { withStory } from '../src/story/build-story.ts';
import { CONSTANT_NETWORK, relayScenario } from './support/relay-scenario.ts';

const relay = relayScenario(19);
const messageTypes = ['write', 'read', 'answer', 'ping'];

/** Writes "v1" at 10 ms and "v2" at 20 ms. After 300 pings, it reads at 900 ms. */
const client: AnyProgram = {
  kind: 'client',
  messageTypes,
  timerTypes: ['write', 'read', 'ping'],
  start(host) {
    for (const turn of [1, 2]) host.after(turn * 10_000, { type: 'write', value: `v${turn}` });
    for (let count = 0; count < 300; count += 1) host.after(200_000 + 1_000 * count, { type: 'ping' });
    host.after(900_000, { type: 'read' });
    return { operation: 0 };
  },
  onMessage: (state, { value }, _from, host) => host.history.ok(state.operation, value),
  onTimer(state, { type, ...request }, host) {
    if (type !== 'ping') state.operation = host.history.invoke({ f: type, ...request });
    host.send(0, { type, ...request });
  },
};

/** A server that keeps its value in memory. It writes the `retried` value again 50 ms later. */
function server(retried?: string): AnyProgram {
  return {
    kind: 'server',
    messageTypes,
    timerTypes: ['retry'],
    start: () => ({ value: null, pings: 0 }),
    onMessage(state, { type, value }, from, host) {
      if (type === 'ping') state.pings += 1;
      if (type === 'read') host.send(from, { type: 'answer', value: state.value });
      if (type !== 'write') return;
      state.value = value;
      if (value === retried) host.after(50_000, { type: 'retry' });
      host.send(from, { type: 'answer', value: null });
    },
    onTimer(state) {
      state.value = retried;
    },
  };
}

function storyOf(program: AnyProgram, faults: Fault[]): string[] {
  const scenario: Scenario = {
    ...relay,
    draw: () => ({ settings: {}, faults }),
    build: (plan) => ({
      ...relay.build(plan),
      network: CONSTANT_NETWORK,
      nodes: [
        { name: 'server', program, options: {} },
        { name: 'client', program: client, options: {} },
      ],
      observer: ({ history }, report) => ({
        afterEvent() {
          const [, write, read] = history.ended;
          if (write === undefined || read === undefined) return;
          const about = [write, read].map(({ id }) => ({ type: 'operation', id }) as const);
          report.violation('reads', 'the last write', 'another value', [1], {
            about,
            evidence: write.returnedEventIndex,
          });
        },
        save: () => null,
        load() {},
      }),
    }),
  };
  const { lines } = withStory(scenario, failureOf(scenario, runSeed(scenario, '0'))!).story!;
  return lines.map(({ text, isMarked }) => (isMarked ? `> ${text}` : text));
}

describe('following a value', () => {
  it('shows its confirmation, its loss and the fault, and marks the restart that lost it', () => {
    expect(storyOf(server(), [{ kind: 'crash', nodes: [0], at: 100_000, until: 110_000 }])).toEqual([
      'server handles write {value: "v1"} from client: value null → "v1"; sends answer {value: null} to client',
      'server handles write {value: "v2"} from client: value "v1" → "v2"; sends answer {value: ' +
        'null} to client [stores "v2"; confirms "v2"]',
      'client: op2 (write "v2" -> ok)',
      'Fault: server loses power until 0.110000s',
      '> server restarts: value "v2" → null [loses "v2"]',
      'server handles read from client: sends answer {value: null} to client',
      'client: op3 (read -> nil)',
    ]);
  });

  it('shows the loss of an applied value, even if the node still has a copy elsewhere', () => {
    const plain = server();
    const forgetful: AnyProgram = {
      ...plain,
      start(host) {
        host.after(100_000, { type: 'retry' });
        return { copies: [], value: null, pings: 0 };
      },
      onMessage(state, message, from, host) {
        if (message.type === 'write') state.copies.push(message.value);
        plain.onMessage(state, message, from, host);
      },
    };
    expect(storyOf(forgetful, []).join('\n')).toContain('server handles its retry timer: value');
  });

  it("doesn't say that a proxy loses a value when it finishes a request", () => {
    const proxy: AnyProgram = {
      ...server(),
      onMessage(state, { type, value }, from, host) {
        if (type === 'read') host.send(from, { type: 'answer', value: null });
        if (type !== 'write') return;
        state.value = value;
        host.after(1_000, { type: 'retry' });
      },
      onTimer(state, _timer, host) {
        state.value = null;
        host.send(1, { type: 'answer', value: null });
      },
    };
    expect(storyOf(proxy, []).join('\n')).not.toMatch(/loses|removes|^>/m);
  });

  it('shows the step that restores an older value', () => {
    expect(storyOf(server('v1'), [])).toEqual([
      'server handles write {value: "v1"} from client: value null → "v1"; sends answer {value: null} to client ' +
        '[stores "v1"]',
      'server handles write {value: "v2"} from client: value "v1" → "v2"; sends answer {value: null} to client ' +
        '[stores "v2"; confirms "v2"]',
      'client: op2 (write "v2" -> ok)',
      'server handles its retry timer: value "v2" → "v1" [overwrites "v2"]',
      'server handles read from client: sends answer {value: "v1"} to client',
      'client: op3 (read -> "v1")',
    ]);
  });
});
