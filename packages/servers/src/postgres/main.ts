/** The program that builds an image. It reads its job from the standard input, and prints the reason if it fails. */
import { json } from 'node:stream/consumers';
import { migrate, type MigrationJob } from './migration.ts';

const PARENT_CHECK_MILLIS = 500;

// A signal may end barksim alone. The server ends with this process.
const parent = process.ppid;
setInterval(() => process.ppid === parent || process.exit(1), PARENT_CHECK_MILLIS).unref();

try {
  await migrate((await json(process.stdin)) as MigrationJob);
} catch (error) {
  process.stdout.write((error as Error).message);
  process.exitCode = 1;
}
