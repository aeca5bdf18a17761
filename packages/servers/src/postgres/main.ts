/** The program that builds an image. It reads its job from the standard input, and writes its result to a pipe. */
import fs from 'node:fs';
import { buffer } from 'node:stream/consumers';
import v8 from 'node:v8';
import { ServerError } from '../real/server-error.ts';
import { migrate, type MigrationJob, type MigrationResult } from './migration.ts';

const PARENT_CHECK_MILLIS = 500;
const RESULT_FD = 3;

// A signal may end barksim alone. The server ends with this process.
const parent = process.ppid;
setInterval(() => process.ppid === parent || process.exit(1), PARENT_CHECK_MILLIS).unref();

const result = await migrate(v8.deserialize(await buffer(process.stdin)) as MigrationJob).then(
  (image): MigrationResult => ({ image }),
  (error: Error): MigrationResult => ({ problem: error.message, isServerError: error instanceof ServerError }),
);
fs.writeFileSync(RESULT_FD, v8.serialize(result));
