// @ts-check
/** Tells whether a change is confined to our Raft and BarkFS, in which case most steps have nothing to update. */
import { spawnSync } from 'node:child_process';

const BUILT_INS = /^packages\/(barkfs-nodes|scenarios)\//;
/** The files that such a change, or its rewrite, usually touches too. */
const COMPANIONS = [
  /^CHANGELOG\.md$/,
  /^docs\/(internals|reference|gallery)\//,
  /^docs\/guides\/raft-servers\.md$/,
  /\/known-harm\.json$/,
];

/**
 * Compares the checkout with the upstream branch, whose stored runs are current because it has passed CI. Returns false
 * if there is no such branch.
 *
 * @param {string} root a Git checkout
 */
export function changesOnlyBuiltIns(root) {
  const git = (/** @type {string[]} */ ...args) => spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  const tracked = git('diff', '--name-only', '--no-renames', '--merge-base', 'origin/HEAD');
  if (tracked.status !== 0) return false;
  const untracked = git('ls-files', '--others', '--exclude-standard');
  const files = `${tracked.stdout}${untracked.stdout}`.match(/.+/g) ?? [];
  const changed = files.filter((file) => !COMPANIONS.some((pattern) => pattern.test(file)));
  return changed.length > 0 && changed.every((file) => BUILT_INS.test(file));
}
