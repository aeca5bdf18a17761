/** Tests runs that have far more events in overtime than before the violation. */
import { defineScenario, eventually, program } from '@barksim/authoring';
import { withStory } from '@barksim/debugger';
import { firstSeeds, runCampaign } from '@barksim/fuzzer';
import { listenToHeartbeat, MILLISECOND, runSeed, SECOND, type Heartbeat } from '@barksim/sim-core';
import { expect, it, onTestFinished } from 'vitest';

let executedTicks = 0;

/** Idles for the default 10 seconds, and then generates 2,000 events per second. */
const busy = program({
  start(node) {
    node.after(10 * SECOND, 'tick');
    return { ticks: 0 };
  },
  timers: {
    tick(state, node) {
      state.ticks += 1;
      executedTicks += 1;
      node.after(MILLISECOND / 2, 'tick');
    },
  },
});

const scenario = defineScenario({
  name: 'busy',
  nodes: { busy },
  faults: [],
  checks: [eventually('never', () => false)],
});

it("a failure's rerun and story skip overtime, but show the full run's failure", async () => {
  const { events, fingerprint, violations } = runSeed(scenario, 'no-faults');
  executedTicks = 0;
  const { failures, nondeterministic } = await runCampaign({ scenario, seeds: firstSeeds(1), checksSample: false });
  withStory(scenario, failures[0]!.failure!);
  // The `no-faults` seed watches the check's fields, so if it fails, it runs in full once more without doing that.
  expect(executedTicks).toBeLessThan(2.2 * events);
  expect(nondeterministic).toEqual([]);
  expect(failures[0]!.failure).toMatchObject({ events, fingerprint, violation: violations[0] });
});

it('the heartbeat shows which check is pending, without affecting the run', () => {
  const { fingerprint } = runSeed(scenario, '1');
  const beats: Heartbeat[] = [];
  onTestFinished(listenToHeartbeat((heartbeat) => beats.push(heartbeat)));
  expect(runSeed(scenario, '1').fingerprint).toBe(fingerprint);
  expect(beats).toMatchObject([{ events: 65_536, awaited: 'never' }]);
});
