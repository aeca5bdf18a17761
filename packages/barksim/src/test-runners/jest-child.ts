/** The child process for `barksim/jest`. Runs `assertHolds` and writes its error as JSON, or null on success. */
import fs from 'node:fs';
import { buffer } from 'node:stream/consumers';
import { deserialize } from 'node:v8';
import { assertHolds } from './assert-holds.ts';

/** The result gets its own file descriptor, because the scenario may write to standard output. */
const RESULT_DESCRIPTOR = 3;

const { scenario, options } = deserialize(await buffer(process.stdin));
const failure = await assertHolds(scenario, options).then(
  () => null,
  ({ message, stack }: Error) => ({ message, stack }),
);
fs.writeFileSync(RESULT_DESCRIPTOR, JSON.stringify(failure));
// Exit explicitly, in case the scenario file started a timer.
process.exit();
