/** For `barksim init`. Not public. */
export { postgresServerIn } from './postgres/postgres-server.ts';
