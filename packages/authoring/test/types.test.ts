/** The type checker runs these cases: an unused `@ts-expect-error` is an error. */
import { describe, expectTypeOf, it } from 'vitest';
import { defineScenario, program, type Node } from '../src/index.ts';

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

describe('the types of a scenario', () => {
  it('give checks the state of each group: a list, or a single node without a count', () => {
    defineScenario({
      name: 'types',
      nodes: { server: [3, server], client },
      always: {
        'states have types': (nodes) => {
          expectTypeOf(nodes.server[0]!.state).toEqualTypeOf<{ isPrimary: boolean; value: number }>();
          expectTypeOf(nodes.client.state.waitsFor).toEqualTypeOf<string>();
          return undefined;
        },
      },
    });
    defineScenario({
      name: 'types',
      settings: (random) => ({ count: random.int(1, 3) }),
      nodes: ({ count }) => ({ server: [count, server], client }),
      atTheEnd: { 'states have types': ({ client: { state } }) => state.waitsFor },
    });
  });

  it('give other options the settings that `draw` returns', () => {
    defineScenario({
      name: 'types',
      draw: (streams) => ({ settings: { count: streams.stream('count').int(1, 3) }, faults: [] }),
      nodes: (settings) => {
        expectTypeOf(settings).toEqualTypeOf<{ count: number }>();
        return { server: [settings.count, server] };
      },
    });
  });
});

type Change = { readonly type: 'lock' | 'unlock'; readonly key: string };

it('the types of a program know messages that share their fields', () => {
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
  // @ts-expect-error no message has the type `pot`
  program({ start: (_node: Node<Message>) => ({}), on: { pot() {} } });
  // @ts-expect-error `put` needs a value
  program({ start: (node: Node<Message>) => node.send(0, { type: 'put' }) });
  // @ts-expect-error no group has the name `servr`
  defineScenario({ name: 'types', nodes: { server }, always: { check: ({ servr }) => servr } });
  // @ts-expect-error the state has no field `valu`
  defineScenario({ name: 'types', nodes: { server }, always: { check: ({ server: { state } }) => state.valu } });
  // @ts-expect-error no group has the name `servr`
  defineScenario({ name: 'types', nodes: { server }, bugs: { typo: { servr: server } } });
}
