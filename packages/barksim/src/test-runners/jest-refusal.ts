/** jest loads this file for `require('barksim')`. Node.js loads the ES module instead. */
throw new Error(
  "barksim cannot be loaded inside of jest. Do not import the scenario in the test. Import { assertHolds } from 'barksim/jest', " +
    "and pass the name or the file of the scenario: assertHolds('sim/store.sim.ts')",
);
