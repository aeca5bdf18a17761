// Uses the kit to find diverging commits in each package, then confirms them with the package's own commit events.
import assert from 'node:assert/strict';
import { runSeed } from 'barksim';
import * as scenarios from './rafts.sim.mjs';

const SEEDS = 100;

async function findSeed(scenario) {
  for (let seed = 0; seed < SEEDS; seed += 1) {
    const { violations } = await runSeed(scenario, `${seed}`);
    if (violations[0]?.property === 'raft/state-machine-safety') return `${seed}`;
  }
  return assert.fail(`${scenario.name} has no diverging commits in ${SEEDS} seeds`);
}

/** Runs the seed with all checks off, and returns the commands that each node reports as committed. */
async function commitEventsOf(scenario, seed) {
  const unchecked = { ...scenario, build: (plan) => ({ ...scenario.build(plan), observer: undefined }) };
  const events = new Map();
  const trace = ({ kind, node, data }) => {
    const [, command] = (kind === 'note' && /^commit event.*?: (n\d+-\d+)/.exec(data)) || [];
    // liferaft may repeat an event.
    if (command !== undefined) events.set(node, [...new Set([...(events.get(node) ?? []), command])]);
  };
  await runSeed(unchecked, seed, { trace });
  return [...events];
}

/** Describes the first place at which two nodes have different commands. */
function findDivergence(events) {
  for (const [one, ones] of events) {
    for (const [other, others] of events) {
      const at = ones.findIndex((command, place) => place < others.length && command !== others[place]);
      if (at >= 0) return `commit event number ${at + 1} is ${ones[at]} on ${one}, and ${others[at]} on ${other}`;
    }
  }
  return undefined;
}

for (const [name, scenario] of Object.entries(scenarios)) {
  assert.deepEqual((await runSeed(scenario, 'no-faults')).violations, [], `${name} fails without faults`);
  const quiet = await commitEventsOf(scenario, 'no-faults');
  assert.ok(quiet.length > 0 && findDivergence(quiet) === undefined, `${name} does not agree without faults`);
  const seed = await findSeed(scenario);
  const divergence = findDivergence(await commitEventsOf(scenario, seed));
  assert.ok(divergence, `the commit events of ${name} agree in seed ${seed}`);
  console.log(`${name}, seed ${seed}: ${divergence}`);
}
