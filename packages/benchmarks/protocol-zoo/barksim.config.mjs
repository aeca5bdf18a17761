import { defineConfig } from 'barksim';

export default defineConfig({ scenarios: ['*/*.sim.mjs', '*/*.sim.ts'] });
