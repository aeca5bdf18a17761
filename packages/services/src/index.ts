export { httpKeyValue } from './cluster-clients/http-key-value.ts';
export { nodeProcess, stub, type NodeProcess, type ProcessOptions } from './node-process.ts';
export { recordedRequests } from './recorded-requests/recorded-requests.ts';
export type { RecordingOptions } from './recorded-requests/recording.ts';
export type { StepContext, WorkloadOptions } from './workload/test-options.ts';

// These modules augment the engine's types.
import './profile/usual-behavior.ts';
import './rules/rule-names.ts';
import './workload/planned-steps.ts';
import './serial-runs/script.ts';
import './workload/test-options.ts';
