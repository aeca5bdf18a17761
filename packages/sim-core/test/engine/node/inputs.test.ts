import { expect, test } from 'vitest';
import { QUIET_LINK, runSeed, type AnyProgram, type Scenario } from '../../../src/index.ts';

test('a node receives each input on time unless it is down, even if the inputs exceed the timer limit', () => {
  const times = Array.from({ length: 10_000 }, (_, position) => 10 * position);
  const seen: number[] = [];
  const program: AnyProgram = {
    kind: 'receiver',
    messageTypes: [],
    timerTypes: ['input'],
    start: () => ({}),
    onMessage() {},
    onTimer: (_state, _timer, host) => void seen.push(host.clock.monotonic()),
  };
  const build: Scenario['build'] = () => ({
    nodes: [{ name: 'n1', program, options: {} }],
    network: { defaults: QUIET_LINK },
    disk: { syncMinMicros: 1, syncMaxMicros: 1 },
  });
  const inputs = times.map((atMicros) => ({ node: 'n1', atMicros, timer: { type: 'input' } }));
  const kill = { kind: 'kill', nodes: [0], at: 20_005, until: 30_005 } as const;
  const plan = { settings: {}, inputs, faults: [kill] };
  expect(runSeed({ name: 'inputs', build } as Scenario, '0', { plan, untilMicros: 100_000 }).violations).toEqual([]);
  expect(seen).toEqual(times.filter((atMicros) => atMicros < kill.at || atMicros > kill.until));
});
