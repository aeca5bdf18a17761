/**
 * Measures the cost of an event in clusters of different sizes. Messages go to random nodes, so that all links are
 * used. The number of messages in flight does not depend on the size.
 */
import { defineScenario } from '@barksim/authoring';
import { WorldSource, withGuards, type NodeProgram, type Scenario } from '@barksim/sim-core/internal';
import { measure, processorSeconds, type Case } from '../stopwatch.ts';

const MESSAGES = 200;
/** Enough to use nearly all links of 200 nodes. */
const WARM_UP_EVENTS = 200_000;
const EVENTS = 500_000;

export interface ClusterSizeFigures {
  readonly nodes: number;
  readonly constructionMillis: number;
  readonly nanosPerEvent: number;
}

interface Note {
  readonly type: 'Note';
}

function scatter(size: number): Scenario {
  const program: NodeProgram<object, Note, never, null> = {
    kind: 'scatter',
    messageTypes: ['Note'],
    timerTypes: [],
    start(host) {
      for (let i = 0; host.id === 0 && i < MESSAGES; i += 1) host.send(host.random.int(1, size - 1), { type: 'Note' });
      return {};
    },
    onMessage(_state, note, _from, host) {
      host.send(host.random.int(0, size - 1), note);
    },
    onTimer() {
      // No node sets a timer.
    },
  };
  return defineScenario({ name: `bench/scatter-${size}`, nodes: { n: [size, program] }, faults: [] });
}

export function measureClusterSizes(sizes: readonly number[], turns: number, events = EVENTS): ClusterSizeFigures[] {
  const constructions = sizes.map((): number[] => []);
  const cases = sizes.map((size, at): Case => {
    let step: (count: number) => void;
    return {
      name: `${size} nodes`,
      prepare(turn) {
        const start = processorSeconds();
        const world = new WorldSource(scatter(size), `${turn}`, {}).create();
        constructions[at]?.push((processorSeconds() - start) * 1_000);
        withGuards(() => world.bootAll());
        step = (count) =>
          withGuards(() => {
            for (let i = 0; i < count; i += 1) world.step(Infinity);
          });
        step(WARM_UP_EVENTS);
      },
      run() {
        step(events);
        return events;
      },
    };
  });
  return measure(cases, 1, turns).map(({ best }, at) => ({
    nodes: sizes[at] as number,
    constructionMillis: Math.min(...(constructions[at] as number[])),
    nanosPerEvent: 1e9 / best,
  }));
}
