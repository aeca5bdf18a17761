export { nodeProcess, stub, type NodeProcess, type ProcessContext, type ProcessOptions } from './node-process.ts';
export { durableFile } from './durable-file.ts';
export type { ErrorPolicy } from './machine/process-end.ts';
export type { ProcessState } from './process-program.ts';
export type { AddonUse } from './native/known-addons.ts';
export type { Inside } from './inside.ts';
