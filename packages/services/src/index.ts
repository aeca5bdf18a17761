export { nodeProcess, stub, type NodeProcess, type ProcessOptions } from './node-process.ts';
export type { ErrorPolicy } from './rules/process-end.ts';
