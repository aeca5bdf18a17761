/** Builds other commits of this repository. The builds stay in `.barksim/commits`, which may be deleted. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { THIS_CHECKOUT } from '../project-copy.ts';
import { CheckoutError } from './campaigns.ts';

/** Returns the full hash of a commit, branch or tag. */
export function resolveCommit(name: string): string {
  const args = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${name}^{commit}`];
  const { status, stdout } = spawnSync('git', args, { cwd: THIS_CHECKOUT, encoding: 'utf8' });
  if (status === 0) return stdout.trim();
  throw new CheckoutError(`git finds no commit "${name}": check the name, or run \`git fetch --unshallow\``);
}

/** Returns the root of a built checkout of a commit. */
export function buildCommit(hash: string): string {
  const root = path.join(THIS_CHECKOUT, '.barksim', 'commits', hash);
  if (!fs.existsSync(root)) {
    // A clone, because worktrees share the cache of the build tool. The rename leaves no partial checkout behind.
    const partial = `${root}.partial`;
    fs.rmSync(partial, { recursive: true, force: true });
    execute(THIS_CHECKOUT, 'git', ['clone', '--quiet', '--shared', '--no-checkout', '.', partial]);
    execute(partial, 'git', ['checkout', '--quiet', '--detach', hash]);
    fs.renameSync(partial, root);
  }
  // Installs and builds the command line, unless it is up to date.
  execute(root, process.execPath, ['scripts/bootstrap.mjs', 'barksim', '--help']);
  return root;
}

function execute(cwd: string, program: string, args: readonly string[]): void {
  const { status } = spawnSync(program, args, { cwd, stdio: ['ignore', 'ignore', 'inherit'] });
  if (status !== 0) throw new CheckoutError(`\`${[program, ...args].join(' ')}\` failed in ${cwd}`);
}
