/** Programs, scenarios, clients and properties, and a test that runs them. */
export * from '@barksim/authoring';

// Ordinary Node.js programs
export { durableFile } from '@barksim/processes';
export { nodeProcess, stub } from '@barksim/services';
export type { AddonUse, ProcessContext } from '@barksim/processes';
export type { NodeProcess, ProcessOptions } from '@barksim/services';

// Tests
export { assertHolds, type SimulationOptions } from './assert-holds.ts';
export { runSeed } from './runs.ts';

// Projects
export { defineConfig, type BarksimConfig } from './config/config.ts';
