import { DAY, faultProblem, HOUR, learnAndDraw, runSeed, SECOND, SeededStreams, type Fault } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { defineScenario, program, type Node } from '../src/index.ts';
import { BUILT_IN_KINDS } from '../src/random-faults/kinds/built-in.ts';
import { drawKind } from '../src/random-faults/kinds/generator.ts';

type Message = { readonly type: 'tick'; readonly count: number };

/** Every six hours, increments a counter on disk and notifies its peers. */
const counter = program({
  start(node: Node<Message>) {
    node.after('6h', 'tick');
    return { lastMicros: node.clock.monotonic() };
  },
  on: { tick: (_state, { count }, _from, node) => node.disk.cell('heard').write(count) },
  timers: {
    tick(state, node) {
      const nowMicros = node.clock.monotonic();
      const waited = nowMicros - state.lastMicros;
      node.probe.always(waited > 6 * HOUR - 30 * SECOND, 'on time', 'six hours pass', `${waited} us`);
      node.probe.always(Number.isSafeInteger(node.clock.wall()), 'exact', 'an integer', 'a fraction');
      if (nowMicros > 29 * DAY) node.probe.sometimes('last day');
      state.lastMicros = nowMicros;
      const count = (node.disk.cell<number>('count').read() ?? 0) + 1;
      node.disk.cell('count').write(count);
      node.sendWhenDurable(node.peers, { type: 'tick', count });
      node.after('6h', 'tick');
    },
  },
});

const nodes = { counter: [3, counter] } as const;

describe('a 30-day run', () => {
  it.each([
    ['learned timeouts', 'all'],
    ['multi-day timeouts', { kinds: 'all', timeouts: ['4d'] }],
  ] as const)('reaches its last day with all faults and %s', SLOW, (_name, faults) => {
    const scenario = defineScenario({ name: 'month', nodes, faults, duration: '30d' });
    const reports = Array.from({ length: 30 }, (_, seed) => runSeed(scenario, String(seed)));
    expect(reports.flatMap(({ violations }) => violations)).toEqual([]);
    expect(reports.some(({ coverage }) => 'last day' in coverage)).toBe(true);
    const starts = reports.flatMap(({ faultsFired }) => faultsFired.map(({ at }) => at));
    expect(Math.max(...starts)).toBeGreaterThan(15 * DAY);
  });

  it.each(BUILT_IN_KINDS)('has valid $kind faults that last for days', (definition) => {
    const at = 10 * DAY;
    const until = 17 * DAY;
    const cluster = {
      servers: [0, 1, 2, 3, 4],
      nodeCount: 6,
      roles: [],
      versions: ['old'],
      endMicros: 18 * DAY,
      trustsMonotonicClocks: false,
    };
    const random = new SeededStreams('1').stream('faults');
    const faults = Array.from({ length: 400 }, (): readonly Fault[] =>
      drawKind(definition, { random, cluster, at, until }),
    ).flat();
    expect(faults.flatMap((fault) => faultProblem(fault, fault.kind) ?? [])).toEqual([]);
    // A time truncated to 32 bits is within 72 minutes of one end of the window, which random times rarely are.
    const isCut = (time: number): boolean =>
      [at, until].map((end) => Math.abs(time - end)).some((distance) => distance > 10 * SECOND && distance < 2 * HOUR);
    const cut = faults.filter((fault) => isCut(fault.at) || ('until' in fault && isCut(fault.until!)));
    expect(cut.length).toBeLessThan(60);
  });
});

describe('a timer that is longer than the run', () => {
  it('does not make all faults last until the end', () => {
    const scenario = defineScenario({ name: 'short', nodes, faults: ['pause'], duration: '10s' });
    const faults = Array.from({ length: 50 }, (_, seed) => learnAndDraw(scenario, String(seed)).faults).flat();
    expect(faults.some((fault) => 'until' in fault && fault.until! < 6 * SECOND)).toBe(true);
  });
});
