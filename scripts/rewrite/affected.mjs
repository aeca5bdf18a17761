// @ts-check
/** Tells whether a change is confined to our Raft and BarkFS, in which case most steps have nothing to update. */
import { spawnSync } from 'node:child_process';

const BUILT_INS = /^packages\/(barkfs-nodes|scenarios)\//;
/** No step reads these pages, except those that run for Raft and BarkFS anyway. */
const OTHER_PAGES = /^docs\/(internals|reference)\//;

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
  const changed = `${tracked.stdout}${untracked.stdout}`.match(/.+/g)?.filter((file) => !OTHER_PAGES.test(file)) ?? [];
  return changed.length > 0 && changed.every((file) => BUILT_INS.test(file));
}
