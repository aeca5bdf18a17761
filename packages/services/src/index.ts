export { nodeProcess, stub, type NodeProcess, type ProcessOptions } from './node-process.ts';
export { recordedRequests } from './recording/recorded-requests.ts';
export type { RecordingOptions } from './recording/recording.ts';
export type { ErrorPolicy } from './rules/process-end.ts';

// These modules add to the types of the engine.
import './faults/databases.ts';
import './faults/processes.ts';
import './profile/usual-behavior.ts';
import './rules/rule-names.ts';
import './planned-steps.ts';
import './serial-runs/script.ts';
