/** Formats commits and the commands that check them out. */
import type { Commit } from '@barksim/sim-core';

const SHORT_HASH_LENGTH = 10;

export function describeCommit({ hash, isDirty }: Commit): string {
  return `commit ${hash.slice(0, SHORT_HASH_LENGTH)}${isDirty ? ' with uncommitted changes' : ''}`;
}

/** Returns a checkout command. It fetches by hash, because a pull request's merge commit isn't on any branch. */
export function checkoutLine({ hash }: Commit): string {
  return `git fetch origin ${hash} && git checkout ${hash}`;
}

/** Prefixes `command` with a checkout, unless there are uncommitted changes that the checkout would miss. */
export function atCommit(commit: Commit | undefined, command: string): string {
  return commit === undefined || commit.isDirty ? command : `${checkoutLine(commit)} && ${command}`;
}
