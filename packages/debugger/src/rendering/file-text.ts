/** Formats a process's file paths and directory changes. */
import type { EntryChange } from '@barksim/sim-core';

/** Makes a path relative to the process's working directory, so `/app/jobs.json` becomes `jobs.json`. */
export function nameOf(path: string): string {
  return path.replace(/^\/app\//, '');
}

/** Describes a directory change, such as `the rename of jobs.tmp to jobs.json`. */
export function describeEntryChange({ from, to }: EntryChange): string {
  if (from === null) return `the creation of ${nameOf(to!)}`;
  return to === null ? `the deletion of ${nameOf(from)}` : `the rename of ${nameOf(from)} to ${nameOf(to)}`;
}
