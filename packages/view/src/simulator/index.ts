export { serveSimulator, type WorkerScope } from './run-simulator.ts';
export type * from './simulator.ts';
