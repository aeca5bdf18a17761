/** The entry point for building a PostgreSQL image. */
import { buildImage } from '../images/migration.ts';
import { POSTGRES_MIGRATION } from './migration-protocol.ts';

await buildImage(POSTGRES_MIGRATION);
