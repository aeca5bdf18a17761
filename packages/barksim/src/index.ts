/** Everything you need to write a scenario and run it from a test or script. */
export * from '@barksim/authoring';

// Ordinary Node.js programs, and WebAssembly modules
export { durableFile } from '@barksim/processes';
export { wasmNode, type WasmState } from '@barksim/processes/wasm';
export {
  httpKeyValue,
  nodeProcess,
  recordedRequests,
  stub,
  type NodeProcess,
  type ProcessOptions,
  type RecordingOptions,
  type StepContext,
  type WorkloadOptions,
} from '@barksim/services';

// Tests and projects
export { assertHolds } from './test-runners/assert-holds.ts';
export { defineConfig } from '@barksim/project';

// Scripts: single seeds, campaigns, failures and exhaustive search
export { replayFailure, runCampaign, runSeed, shrinkFailure } from './runs/runs.ts';
export { describeFailure } from '@barksim/debugger';
export { explore } from '@barksim/explorer';
export { firstSeeds, readFailureFile, verdictOf, writeFailureFile } from '@barksim/fuzzer';
