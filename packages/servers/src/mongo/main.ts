/** The program that builds an image of MongoDB. */
import { buildImage } from '../images/migration.ts';
import { MONGO_MIGRATION } from './migration-protocol.ts';

await buildImage(MONGO_MIGRATION);
