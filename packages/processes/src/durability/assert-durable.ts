/** Durability tests of a store in a module, for any test runner. */
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Rule } from '@barksim/sim-core';
import type { GuestOptions } from '../guest/guest-options.ts';
import { packageDirectoryOf } from '../program-files.ts';
import { checkDurability, findFailures } from './check-durability.ts';
import { describeDurability } from './describe-durability.ts';
import type { DurabilitySubject, Store } from './durability-run.ts';

export interface DurabilityOptions {
  /**
   * Accepts that a power failure undoes accepted values, as long as an older one is intact. Most programs that do not
   * sync the directory after a `rename` need this.
   */
  readonly allowsLostWrites?: boolean;
  /** Environment variables of the process. */
  readonly env?: Readonly<Record<string, string>>;
}

export interface DurabilityTest extends DurabilityOptions {
  readonly file: string;
  readonly substitute?: GuestOptions['substitute'];
  readonly findStore: DurabilitySubject['findStore'];
}

/**
 * Checks that a store survives crashes, power failures, I/O errors and full disks at each of its system calls. `file` is a
 * module that exports `write` and `read`. Throws an error with a table of all cases if the store fails.
 *
 * @example
 * import { assertDurable } from 'barksim';
 *
 * await assertDurable('sim/store.ts');
 */
export async function assertDurable(file: string | URL, options: DurabilityOptions = {}): Promise<void> {
  const absolute = file instanceof URL ? fileURLToPath(file) : path.resolve(file);
  const failure = await findDurabilityFailure({ ...options, file: absolute, findStore: (exports: Store) => exports });
  if (failure !== undefined) throw new Error(`${String(file)} ${failure}`);
}

/** Returns the text of the report, or undefined if the store passes. */
export async function findDurabilityFailure(test: DurabilityTest): Promise<string | undefined> {
  const { file, env = {}, substitute, findStore, allowsLostWrites } = test;
  const process = {
    file,
    packageDirectory: packageDirectoryOf(file),
    env: { NODE_ENV: 'test', ...env },
    args: [],
    waitFor: [],
    hostNames: ['machine'],
    substitute,
    // The runner judges the store itself.
    isOn: (rule: Rule) => rule === 'process/no-busy-loop',
  };
  const report = await checkDurability({ process, findStore });
  const failures = findFailures(report, allowsLostWrites);
  return failures.length === 0 ? undefined : describeDurability(report, failures);
}
