/** Jest loads this file for `require('barksim')`, whereas Node.js loads the ES module. */
throw new Error(
  'barksim cannot be loaded inside Jest, so your test cannot import the scenario. ' +
    "Import { assertHolds } from 'barksim/jest' and pass the scenario's name or path: assertHolds('sim/store.sim.ts')",
);
