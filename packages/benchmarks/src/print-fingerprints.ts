/**
 * Runs a few seeds of every scenario in strict mode and prints each run's fingerprint. `npm run compare-nodes` checks
 * that the output is the same on every Node.js version.
 */
import { runSeed, SECOND } from '@barksim/sim-core';
import { scenarios } from '@barksim/scenarios';

const SEEDS = ['1', 'bark'];
const UNTIL_MICROS = 2 * SECOND;

for (const scenario of scenarios) {
  for (const seed of SEEDS) {
    const { fingerprint, events } = runSeed(scenario, seed, { strict: true, untilMicros: UNTIL_MICROS });
    console.log(`${scenario.name} ${seed} ${fingerprint} ${events} events`);
  }
}
