/** Compares each class of system calls with the real kernel. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { expect, it } from 'vitest';
import { sampled, sized, temporaryFolder } from '../../../../test-kit.ts';
import { superviseCase, useProgram } from './run-case.ts';

const CASES = fs.readFileSync(new URL('calls.c', import.meta.url), 'utf8').match(/(?<=^CASE\()\w+/gm)!;
const program = useProgram('calls');

it.each(sampled(CASES, 6))('answers as the kernel does: %s', (name) => {
  const expected = execFileSync(program(), [name], { cwd: temporaryFolder('calls-'), encoding: 'utf8' });
  const supervised = superviseCase(program(), [name]);
  expect(expected).not.toBe('');
  for (let seed = 1; seed <= sized(2, 20); seed += 1) expect(supervised.run(seed)).toBe(expected);
});
