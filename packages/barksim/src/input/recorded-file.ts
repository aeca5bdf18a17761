/** Reads the file of a recorded failure. Its scenario may have changed since. */
import { adaptFailure, describeError, findOutdatedName, InputFileError, readFailureFile } from '@barksim/fuzzer';
import type { Failure, Scenario } from '@barksim/sim-core';
import { UsageError } from '../usage-error.ts';

export interface RecordedFile {
  /** With the current node ids of the scenario. */
  readonly failure: Failure;
  /** Throws UsageError if a name in the plan is outdated. Call this if the failure does not occur any more. */
  readonly checkNames: () => void;
}

/** Throws UsageError if the file is broken, or if the scenario cannot run its plan any more. */
export function readRecordedFile(scenario: Scenario, file: string): RecordedFile {
  let recorded: Failure;
  try {
    recorded = readFailureFile(file);
  } catch (error) {
    if (error instanceof InputFileError) throw new UsageError(`${error.message}. Restore the file, or delete it.`);
    throw error;
  }
  const outdated = (why: string, remedy: string): UsageError =>
    new UsageError(`${file} is outdated: ${scenario.name} ${why}. ${remedy}, or delete the file.`);
  let failure: Failure;
  try {
    failure = adaptFailure(scenario, recorded);
  } catch (error) {
    const [reason] = describeError(error).split('\n');
    throw outdated(`cannot run its plan (${reason})`, 'Correct the plan');
  }
  return {
    failure,
    checkNames: () => {
      const name = findOutdatedName(scenario, recorded);
      if (name !== undefined) throw outdated(`has no ${name}`, 'Write its new name into the file');
    },
  };
}
