/** For the other packages of this repository. */
export { prepareHistory } from './check-file/check-file.ts';
export { operationsOf } from './check-file/judge-object.ts';
