/**
 * A small scenario with everything that the debugger shows, and a property that is violated on purpose. Every node
 * regularly sends a rumor to the other nodes. They write it to disk and reply.
 *
 * Every seed gives the same run, because all delays are constant and no two events happen at the same time.
 */
import type { NodeProgram, Scenario, WorldSpec } from '@barksim/sim-core';
import { QUIET_LINK, SECOND } from '@barksim/sim-core';

interface RelayState {
  rumors: string[];
  heardFrom: Map<number, number>;
  asked: Set<number>;
  nextRumor: number;
}

type RelayMessage =
  | { readonly type: 'rumor'; readonly text: string }
  | { readonly type: 'thanks'; readonly count: number };
type RelayTimer = { readonly type: 'tell' };

interface RelayOptions {
  readonly peers: readonly number[];
  readonly maxRumors: number;
}

const TELL_EVERY = SECOND / 10;

/** For tests that replace the relays with other nodes. */
export const CONSTANT_NETWORK: WorldSpec['network'] = {
  defaults: { ...QUIET_LINK, delay: { kind: 'constant', micros: 500 } },
};

const LINKS = [
  { from: 0, to: 1, micros: 731 },
  { from: 0, to: 2, micros: 373 },
  { from: 1, to: 0, micros: 537 },
  { from: 1, to: 2, micros: 439 },
  { from: 2, to: 0, micros: 314 },
  { from: 2, to: 1, micros: 216 },
].map(({ from, to, micros }) => ({ from, to, options: { delay: { kind: 'constant', micros } as const } }));

export const relayProgram: NodeProgram<RelayState, RelayMessage, RelayTimer, RelayOptions & { readonly id: number }> = {
  kind: 'relay',
  messageTypes: ['rumor', 'thanks'],
  timerTypes: ['tell'],
  start(host) {
    const log = host.disk.log<string>('rumors');
    const rumors: string[] = [];
    for (let index = log.firstIndex; index <= log.lastIndex; index += 1) rumors.push(log.get(index));
    host.after(TELL_EVERY, { type: 'tell' });
    return { rumors, heardFrom: new Map(), asked: new Set(), nextRumor: rumors.length };
  },
  onTimer(state, _timer, host) {
    const text = `n${host.id + 1}-${state.nextRumor}`;
    state.nextRumor += 1;
    const operation = host.history.invoke({ f: 'tell', text });
    for (let peer = 0; peer < 3; peer += 1) if (peer !== host.id) host.send(peer, { type: 'rumor', text });
    host.history.ok(operation, state.nextRumor);
    host.probe.note(`told ${text}`);
    host.after(TELL_EVERY, { type: 'tell' });
  },
  onMessage(state, message, from, host) {
    if (message.type === 'thanks') {
      state.asked.add(from);
      return;
    }
    state.rumors.push(message.text);
    state.heardFrom.set(from, (state.heardFrom.get(from) ?? 0) + 1);
    host.disk.log<string>('rumors').append(message.text);
    host.disk.cell('count').write({ count: state.rumors.length });
    host.sendWhenDurable(from, { type: 'thanks', count: state.rumors.length });
  },
};

/** A node with more than `maxRumors` rumors violates the property. */
export function relayScenario(maxRumors: number): Scenario {
  return {
    name: 'test/relay',
    summary: 'three relays tell each other rumors',
    description: 'Only for tests.',
    durationMicros: 2 * SECOND,
    bugs: [],
    expectedCoverage: [],
    draw: () => ({
      settings: {},
      faults: [
        { kind: 'crash', at: 450_000, until: 650_000, nodes: [1] },
        { kind: 'partition', at: 899_950, until: 1_099_950, groups: [[0], [2]] },
      ],
    }),
    build: (): WorldSpec => ({
      nodes: ['n1', 'n2', 'n3'].map((name, id) => ({
        name,
        program: relayProgram,
        options: { id },
        clock: { driftPpm: id * 100, wallOffsetMicros: id * 5000 },
      })),
      network: { defaults: QUIET_LINK, links: LINKS },
      disk: { syncMinMicros: 1000, syncMaxMicros: 1000 },
      observer: (view, report) => ({
        afterEvent(node) {
          if (node < 0) return;
          const held = (view.stateOf(node) as RelayState).rumors.length;
          if (held > maxRumors)
            report.violation('relay/modest', `at most ${maxRumors} rumors`, `${held} rumors`, [node]);
        },
        save: () => null,
        load: () => {},
      }),
    }),
  };
}
