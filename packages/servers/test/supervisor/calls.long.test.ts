/** Compares each class of system calls with the real kernel. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { sized, temporaryFolder } from '../../../../testing/test-kit.ts';
import * as native from '../../src/supervised/native.ts';
import { superviseCase, useProgram } from './run-case.ts';

const FOLDER = new URL('calls/', import.meta.url);
const CASES = fs
  .readdirSync(FOLDER)
  .flatMap((file) => fs.readFileSync(new URL(file, FOLDER), 'utf8').match(/(?<=^CASE\()\w+/gm)!);
/** A sanitizer error appears in the case's output and terminates the supervisor. */
const SANITIZERS = [
  '-g',
  // Optimizing would take longer than all cases together.
  '-O0',
  '-fsanitize=address,undefined',
  '-fno-sanitize-recover=all',
  // Older sanitizers crash if the kernel uses too much address randomization.
  '-no-pie',
  `${import.meta.dirname}/sanitizer-options.c`,
];

let sanitized: Buffer | undefined;

const program = useProgram('calls');

function compare(name: string): void {
  const expected = execFileSync(program(), [name], { cwd: temporaryFolder('calls-'), encoding: 'utf8' });
  const supervised = superviseCase(program(), [name]);
  expect(expected).not.toBe('');
  for (let seed = 1; seed <= sized(2, 20); seed += 1) expect(supervised.run(seed)).toBe(expected);
}

it.each(CASES)('matches the real kernel: %s', compare);

it.each(CASES)('matches the real kernel in a build with sanitizers: %s', (name) => {
  const spy = vi.spyOn(native, 'findSupervisor').mockReturnValue((sanitized ??= native.compileSupervisor(SANITIZERS)));
  onTestFinished(() => spy.mockRestore());
  compare(name);
  expect(spy).toHaveBeenCalled();
});
