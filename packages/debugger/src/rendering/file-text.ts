/** Names the files of processes, and the changes of their names. */
import type { EntryChange } from '@barksim/sim-core';

/** Calls name a file relative to the working directory of a process. */
export function nameOf(path: string): string {
  return path.replace(/^\/app\//, '');
}

/** Returns such as `the rename of jobs.tmp to jobs.json`. */
export function describeEntryChange({ from, to }: EntryChange): string {
  if (from === null) return `the creation of ${nameOf(to!)}`;
  return to === null ? `the deletion of ${nameOf(from)}` : `the rename of ${nameOf(from)} to ${nameOf(to)}`;
}
