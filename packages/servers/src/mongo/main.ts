/** The entry point for building the data directory that MongoDB starts each run with. */
import { buildImage } from '../images/migration.ts';
import { MONGO_MIGRATION } from './migration-protocol.ts';

await buildImage(MONGO_MIGRATION);
