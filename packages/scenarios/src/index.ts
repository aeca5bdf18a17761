export * from './catalog.ts';
export { incidents, type Incident } from './incidents/index.ts';
export { makeBarkfsPrograms } from './barkfs/programs.ts';
export { barkfsZoo } from './barkfs/zoo/index.ts';
