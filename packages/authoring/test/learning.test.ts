/** Tests that the `no-faults` seed also serves as the profiling run. */
import { learnAndDraw, NO_FAULTS, runSeed } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { always, defineScenario, program, type Node, type ScenarioOptions } from '../src/index.ts';

/** Returns a scenario of two nodes that ping each other, and a count of its runs. */
function pinging(options: Partial<ScenarioOptions<any, any>> = {}) {
  let boots = 0;
  const node = program({
    start(host: Node<{ type: 'ping' }>) {
      boots += 1;
      host.after(host.random.int(50_000, 150_000), 'tick');
      return { pings: 0 };
    },
    timers: {
      tick(_state, host) {
        host.sendToPeers({ type: 'ping' });
        host.after('100ms', 'tick');
      },
    },
    on: { ping: (state) => void (state.pings += 1) },
  });
  const checks = [always('counted', (nodes: any) => !nodes.node[0].state.lost)];
  const scenario = defineScenario({ name: 'pinging', nodes: { node: [2, node] }, duration: '3s', checks, ...options });
  return { scenario, countRuns: () => boots / 2 };
}

it('one run gives the verdict, the profile and the misspelled fields', () => {
  const { scenario, countRuns } = pinging();
  const report = runSeed(scenario, NO_FAULTS, { watchesFields: true });
  learnAndDraw(scenario, '1');
  expect([countRuns(), report.verdict, report.coverage['missing-field/lost']]).toEqual([1, 'pass', 1]);
});

it('recording the profile changes neither the report nor the plans of other seeds', () => {
  const { scenario } = pinging();
  expect(runSeed(scenario, NO_FAULTS)).toEqual(runSeed(scenario, NO_FAULTS));
  expect(learnAndDraw(scenario, '1')).toEqual(learnAndDraw(pinging().scenario, '1'));
});

it('a run that is cut short provides no profile', () => {
  const { scenario } = pinging();
  runSeed(scenario, NO_FAULTS, { untilMicros: 1_000 });
  expect(scenario.learning!.profile).toBeUndefined();
});

it('a check that fails early does not shorten the profile', () => {
  const { scenario } = pinging({ checks: [always('early', (_nodes: any, { atMicros }: any) => atMicros < 1_000)] });
  const passing = pinging({ checks: [] }).scenario;
  expect(runSeed(scenario, NO_FAULTS).verdict).toBe('violation');
  expect(learnAndDraw(scenario, '1')).toEqual(learnAndDraw(passing, '1'));
  expect(scenario.learning!.repeatProfilingRun()).toMatchObject(scenario.learning!.profile!.profilingRun);
});
