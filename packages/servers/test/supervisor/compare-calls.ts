/** Runs `calls.long.test.ts` without Vitest, for `npm run test:arm64`. The argument is the compiled `calls.c`. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { SupervisedCase } from './supervised-case.ts';

const program = process.argv[2]!;
for (const name of execFileSync(program, { encoding: 'utf8' }).trim().split('\n')) {
  const expected = execFileSync(program, [name], { cwd: fs.mkdtempSync('calls-'), encoding: 'utf8' });
  const supervised = new SupervisedCase(program, [name]);
  for (const seed of [1, 2]) assert.equal(supervised.run(seed), expected);
  supervised.server.close();
  console.log(`answers as the kernel does: ${name}`);
}
