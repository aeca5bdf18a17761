/** The example that `barksim init` writes. */
import fs from 'node:fs';

export const COUNTER = fs.readFileSync(
  new URL('../../../onboarding/templates/counter.sim.ts', import.meta.url),
  'utf8',
);
