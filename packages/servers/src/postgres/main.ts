/** The program that builds an image of PostgreSQL. */
import { buildImage } from '../images/migration.ts';
import { POSTGRES_MIGRATION } from './migration-protocol.ts';

await buildImage(POSTGRES_MIGRATION);
