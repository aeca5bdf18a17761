/** Jest loads this file for `require('barksim')`, whereas Node.js loads the ES module. */
throw new Error(
  'barksim cannot be loaded inside Jest. Instead of importing the scenario in your test, ' +
    "import { assertHolds } from 'barksim/jest' and pass the scenario's name or path: assertHolds('sim/store.sim.ts')",
);
