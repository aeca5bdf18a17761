/** The entry point for building the data directory that PostgreSQL starts each run with. */
import { buildImage } from '../images/migration.ts';
import { POSTGRES_MIGRATION } from './migration-protocol.ts';

await buildImage(POSTGRES_MIGRATION);
