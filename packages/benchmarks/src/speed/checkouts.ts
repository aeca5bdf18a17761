/** Builds other commits of this repository. Builds are cached in `.barksim/commits`, which is safe to delete. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { THIS_CHECKOUT } from '../project-copy.ts';

/** Returns the full hash of a commit, branch or tag. */
export function resolveCommit(name: string): string {
  const args = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${name}^{commit}`];
  const { status, stdout } = spawnSync('git', args, { cwd: THIS_CHECKOUT, encoding: 'utf8' });
  if (status === 0) return stdout.trim();
  throw new Error(`unknown commit "${name}": check the name, or run \`git fetch --unshallow\``);
}

/** Checks out and builds a commit, and returns the checkout's root folder. */
export function buildCommit(hash: string): string {
  const root = path.join(THIS_CHECKOUT, '.barksim', 'commits', hash);
  if (!fs.existsSync(root)) {
    // Use a clone, because worktrees share the build cache. Renaming it last means `root` is never incomplete.
    const partial = `${root}.partial`;
    fs.rmSync(partial, { recursive: true, force: true });
    execute(THIS_CHECKOUT, 'git', ['clone', '--quiet', '--shared', '--no-checkout', '.', partial]);
    execute(partial, 'git', ['checkout', '--quiet', '--detach', hash]);
    fs.renameSync(partial, root);
  }
  // This installs dependencies and builds the CLI if needed.
  execute(root, process.execPath, ['scripts/bootstrap.mjs', 'barksim', '--help']);
  return root;
}

function execute(cwd: string, program: string, args: readonly string[]): void {
  const { status } = spawnSync(program, args, { cwd, stdio: ['ignore', 'ignore', 'inherit'] });
  if (status !== 0) throw new Error(`\`${[program, ...args].join(' ')}\` failed in ${cwd}`);
}
