/** Explains that barksim can't run inside Jest. Jest resolves `require('barksim')` to this file; Node.js doesn't. */
throw new Error(
  'barksim cannot be loaded inside Jest, so your test cannot import the scenario. ' +
    "Import { assertHolds } from 'barksim/jest' and pass the scenario's name or path: assertHolds('sim/store.sim.ts')",
);
