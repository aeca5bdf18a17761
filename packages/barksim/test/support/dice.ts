/** A scenario for testing `assertHolds` and `simTest`, in which a node rolls a die ten times. */
import type { Host, NodeProgram, ObserverFactory, Scenario } from '@barksim/sim-core';

export interface DiceOptions {
  /** Called from the node's handler after each roll. */
  readonly onRoll?: (roll: number, host: Host) => void;
  readonly observer?: ObserverFactory;
}

const ROLLS = 10;

export function dice({ onRoll = () => undefined, observer }: DiceOptions = {}): Scenario {
  const program = (isLoaded: boolean): NodeProgram<{ rolls: number }, never, { readonly type: 'roll' }, null> => ({
    kind: 'dice',
    messageTypes: [],
    timerTypes: ['roll'],
    start(host) {
      host.after(1_000, { type: 'roll' });
      return { rolls: 0 };
    },
    onMessage() {},
    onTimer(state, timer, host) {
      const roll = isLoaded ? 7 : host.random.int(1, 6);
      host.probe.always(roll <= 6, 'dice/fair', 'a roll from 1 to 6', `a roll of ${roll}`);
      if (roll === 6) host.probe.sometimes('dice/six');
      onRoll(roll, host);
      state.rolls += 1;
      if (state.rolls < ROLLS) host.after(1_000, timer);
    },
  });
  return {
    name: 'dice',
    summary: 'a node rolls a die',
    description: 'A node rolls a die ten times.',
    durationMicros: 1_000_000,
    bugs: [
      {
        id: 'loaded',
        summary: 'the die always shows 7',
        source: 'made up',
        expectedProperties: ['dice/fair'],
        replaces: [],
        needs: [],
      },
    ],
    expectedCoverage: [],
    draw: () => ({ settings: {}, faults: [] }),
    build: (_plan, bug) => ({
      nodes: [{ name: 'player', program: program(bug === 'loaded'), options: null }],
      network: {
        defaults: {
          delay: { kind: 'uniform', minMicros: 100, maxMicros: 200 },
          lossPpm: 0,
          duplicatePpm: 0,
          duplicateSpreadMicros: 0,
          reorderPpm: 0,
          reorderWindowMicros: 0,
          fifo: false,
        },
      },
      disk: { syncMinMicros: 100, syncMaxMicros: 200 },
      ...(observer === undefined ? {} : { observer }),
    }),
  };
}
