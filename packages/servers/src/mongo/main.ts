/** The entry point for building a MongoDB image. */
import { buildImage } from '../images/migration.ts';
import { MONGO_MIGRATION } from './migration-protocol.ts';

await buildImage(MONGO_MIGRATION);
