/** Writes output files. Paths are checked up front, so that hours of fuzzing don't end with a write error. */
import { randomUUID } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { printable } from '@barksim/debugger';
import {
  describeFileError,
  findWriteProblem,
  makeDirectory,
  tryReadFailureFile,
  writeFailureFile,
} from '@barksim/fuzzer';
import { UsageError } from '@barksim/project';
import type { Failure } from '@barksim/sim-core';
import { withCommit } from '../project/commit.ts';
import { printError, printProblem, type Terminal } from './terminal.ts';

/** Terminals that were already warned about credentials. A campaign writes many files, and one warning is enough. */
const warnedTerminals = new WeakSet<Terminal>();

/** Calls `access`. If that fails, throws a UsageError made of `problem` and the file system's reason. */
export function accessOrRefuse<Result>(problem: string, access: () => Result): Result {
  try {
    return access();
  } catch (error) {
    throw new UsageError(`${problem}: ${describeFileError(error)}`);
  }
}

/** Calls `write` and returns whether it succeeded. A failure is only printed, so that the command can continue. */
export function writeOrWarn(terminal: Terminal, what: string, write: () => void): boolean {
  try {
    write();
    return true;
  } catch (error) {
    printProblem(terminal, `cannot write ${what}: ${describeFileError(error)}`);
    return false;
  }
}

/** Throws UsageError if files cannot be created in `directory`. Leaves nothing behind. */
export function checkOutDirectory(directory: string, option = '--out'): void {
  const probe = path.join(directory, `.${randomUUID()}.probe`);
  let made: readonly string[] = [];
  try {
    made = makeDirectory(directory);
    fs.writeFileSync(probe, '');
    fs.rmSync(probe);
  } catch (error) {
    throw new UsageError(`${option}: cannot write to the directory ${directory}: ${describeFileError(error)}`);
  } finally {
    removeEmpty(made);
  }
}

/** Throws UsageError if `file` cannot be written, or is a saved failure. */
export function checkWritable(option: string, file: string): void {
  const problem = tryReadFailureFile(file) ? 'it is a saved failure, so choose another name' : findWriteProblem(file);
  if (problem !== undefined) throw new UsageError(`${option}: cannot write ${file}: ${problem}`);
}

/**
 * Writes a failure file and returns its path. If this fails, prints a message and returns undefined, so that the
 * violation is still reported.
 */
export function saveFailure(terminal: Terminal, directory: string, failure: Failure): string | undefined {
  try {
    const file = writeFailureFile(directory, withCommit(failure));
    warnOfCredentials(terminal, failure, file);
    return file;
  } catch (error) {
    printProblem(terminal, `cannot write the failure file for seed ${failure.seed}: ${describeFileError(error)}`);
    return undefined;
  }
}

function warnOfCredentials(terminal: Terminal, failure: Failure, file: string): void {
  const warning = describeCredentials(failure, file);
  if (warning === undefined || warnedTerminals.has(terminal)) return;
  warnedTerminals.add(terminal);
  printError(terminal, `barksim: ${printable(warning)}`);
}

/** Returns a warning if a failure file contains credentials, or if its server recordings were withheld. */
export function describeCredentials(
  { recordingsWithCredentials: nodes, withheldRecordings }: Failure,
  file: string,
): string | undefined {
  if (withheldRecordings !== undefined) {
    return (
      `${file} can only be replayed where the servers are installed. Their replies were not saved, because ` +
      `${withheldRecordings.join(' or ')} sent a secret from .env or your shell. ` +
      'If it is a dummy value, add it to .env.example'
    );
  }
  if (nodes === undefined) return undefined;
  const problem = `${file} contains a credential that ${nodes.join(' or ')} sent, because a replay needs it unmasked`;
  return `${problem}. Unless it is a dummy value, do not commit or upload this scenario's failure files`;
}

function removeEmpty(directories: readonly string[]): void {
  try {
    for (const directory of directories.toReversed()) fs.rmdirSync(directory);
  } catch {
    // Another process is using the directory.
  }
}
