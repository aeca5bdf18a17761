/** These cases are verified by the type checker, which reports any unused `@ts-expect-error`. */
import { describe, expectTypeOf, it } from 'vitest';
import {
  always,
  at,
  defineScenario,
  eventually,
  group,
  linearizable,
  liveness,
  observer,
  program,
  type Node,
} from '../src/index.ts';

type Message = { readonly type: 'put'; readonly value: number } | { readonly type: 'done' };

const server = program({
  start: (_node: Node<Message>) => ({ isPrimary: false, value: 0 }),
  on: {
    put(state, { value }, from, node) {
      state.value = value;
      node.send(from, { type: 'done' });
    },
  },
});
const client = program({ start: (_node: Node<Message>) => ({ waitsFor: 'x' }), on: { done() {} } });

describe("a scenario's types", () => {
  it("give checks each group's state, as a list or, if it has no count, as a single node", () => {
    defineScenario({
      name: 'types',
      nodes: { server: [3, server], client },
      checks: [
        always('states have types', (nodes) => {
          expectTypeOf(nodes.server[0]!.state).toEqualTypeOf<{ isPrimary: boolean; value: number }>();
          expectTypeOf(nodes.client.state.waitsFor).toEqualTypeOf<string>();
          return true;
        }),
      ],
    });
    defineScenario({
      name: 'types',
      settings: (random) => ({ count: random.int(1, 3) }),
      nodes: ({ count }) => ({ server: [count, server], client }),
      checks: [eventually('states have types', ({ client: { state } }) => state.waitsFor)],
    });
  });

  it('give every kind of check the groups and settings, whether `checks` is a list or a function', () => {
    defineScenario({
      name: 'types',
      settings: (random) => ({ count: random.int(1, 3) }),
      nodes: ({ count }) => ({ server: [count, server], client }),
      faults: {
        roles: { primary: (nodes) => nodes.server.find(({ state }) => state.isPrimary) },
        draw(_streams, settings) {
          expectTypeOf(settings).toEqualTypeOf<{ count: number }>();
          return [];
        },
      },
      checks: ({ count }) => [
        linearizable(),
        at(count * 1_000, 'at', (nodes) => expectTypeOf(nodes.client.state.waitsFor).toEqualTypeOf<string>()),
        eventually('end', (nodes) => expectTypeOf(nodes.server[0]!.state.value).toEqualTypeOf<number>()),
        liveness({ within: '1s', adaptSettings: (settings) => ({ count: settings.count }) }),
        observer((_view, _report, { settings }) => {
          expectTypeOf(settings).toEqualTypeOf<{ count: number }>();
          return { afterEvent() {}, save() {}, load() {} };
        }),
      ],
    });
  });

  it('infer groups created by function calls, even if `checks` comes first', () => {
    defineScenario({
      name: 'types',
      checks: [always('first', (nodes) => expectTypeOf(nodes.server[0]!.state.value).toEqualTypeOf<number>())],
      nodes: { server: group(server, { count: 3 }) },
    });
  });

  it('give other options the settings that `faults.draw` returns', () => {
    defineScenario({
      name: 'types',
      faults: { draw: (streams) => ({ settings: { count: streams.stream('count').int(1, 3) }, faults: [] }) },
      nodes: (settings) => {
        expectTypeOf(settings).toEqualTypeOf<{ count: number }>();
        return { server: [settings.count, server] };
      },
    });
  });
});

type Change = { readonly type: 'lock' | 'unlock'; readonly key: string };

it("a program's types support message types that share the same fields", () => {
  program({
    start: (_node: Node<Message | Change>) => ({ locked: '' }),
    on: {
      lock: (state, message) => {
        expectTypeOf(message).toEqualTypeOf<Change>();
        state.locked = message.key;
      },
    },
  });
});

/** Never called. The type checker rejects each mistake. */
export function mistakes(): void {
  // @ts-expect-error a condition needs always()
  defineScenario({ name: 'types', nodes: { server }, checks: [() => true] });
  // @ts-expect-error no message has the type `pot`
  program({ start: (_node: Node<Message>) => ({}), on: { pot() {} } });
  // @ts-expect-error `put` needs a value
  program({ start: (node: Node<Message>) => node.send(0, { type: 'put' }) });
  // @ts-expect-error no group has the name `servr`
  defineScenario({ name: 'types', nodes: { server }, checks: [always('check', ({ servr }) => servr)] });
  defineScenario({
    name: 'types',
    nodes: { server },
    // @ts-expect-error the state has no field `valu`
    checks: [always('check', ({ server: { state } }) => state.valu)],
  });
  // @ts-expect-error no group has the name `servr`
  defineScenario({ name: 'types', nodes: { server }, bugs: { typo: { servr: server } } });
}
