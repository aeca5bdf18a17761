/** Programs, scenarios, clients and properties, and a test that runs them. */
export * from '@barksim/authoring';

// Ordinary Node.js programs
export { durableFile, nodeProcess, stub } from '@barksim/processes';
export type { AddonUse, NodeProcess, ProcessContext, ProcessOptions } from '@barksim/processes';

// Tests
export { assertHolds, type SimulationOptions } from './assert-holds.ts';
export { runSeed } from './runs.ts';

// Projects
export { defineConfig, type BarksimConfig } from './config/config.ts';
