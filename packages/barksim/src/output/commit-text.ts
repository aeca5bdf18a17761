/** Names commits, and gives the commands that lead to them. */
import type { Commit } from '@barksim/sim-core';

const SHORT_HASH_LENGTH = 10;

export function describeCommit({ hash, isDirty }: Commit): string {
  return `commit ${hash.slice(0, SHORT_HASH_LENGTH)}${isDirty ? ' with uncommitted changes' : ''}`;
}

/** Fetches the commit by its hash, because no branch has the merge commit of a pull request. */
export function checkoutLine({ hash }: Commit): string {
  return `git fetch origin ${hash} && git checkout ${hash}`;
}

/** Returns a command that runs `command` in another clone. A checkout would not bring uncommitted changes. */
export function atCommit(commit: Commit | undefined, command: string): string {
  return commit === undefined || commit.isDirty ? command : `${checkoutLine(commit)} && ${command}`;
}
