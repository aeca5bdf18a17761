// @ts-check
/** Installs with pnpm and builds with turbo. Progress goes to stderr, because stdout belongs to the task. */
import fs from 'node:fs';
import path from 'node:path';
import { PNPM_PREFIX, runTool } from './child.mjs';
import { withLock } from './lock.mjs';
import { isUpToDate, update } from './stamp.mjs';
import { scratchFile, WORKSPACE_ROOT as root } from './workspace.mjs';

/** @import { Scope } from './stamp.mjs' */

export const TURBO = 'turbo run --cache=local:rw --ui=stream --output-logs=errors-only';
const BUILD_TASKS = {
  barksim: 'build --filter=barksim',
  tarball: 'build declarations --filter=barksim',
  all: 'build declarations',
};

/**
 * Installs and builds if anything has changed. No other script can start a build until `work` has finished.
 *
 * @param {Scope} scope
 * @param {() => Promise<void>} [work]
 */
export async function setUp(scope, work) {
  if (work === undefined && isUpToDate(root, 'install', scope) && isUpToDate(root, 'build', scope)) return;
  await withLock(scratchFile(root, 'lock'), async () => {
    // A partial install on top of a full one would remove packages. Only a full one includes the gallery.
    const isFull = scope === 'all' || fs.existsSync(path.join(root, 'packages/gallery/node_modules'));
    await update(root, 'install', isFull ? 'all' : 'tarball', () => install(isFull));
    await update(root, 'build', scope, () => build(scope));
    await work?.();
  });
}

/** @param {boolean} isFull */
async function install(isFull) {
  const pnpm = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8')).packageManager;
  console.error(`Installing dependencies with ${pnpm} ...`);
  const advice = `The install failed with the errors above.
If the registry is unreachable, check your connection, HTTPS_PROXY and \`npm config get registry\`.
If you've changed a package.json, update the lockfile with \`npx ${pnpm} install\`.`;
  await runOrExit(`npm install --prefix ${PNPM_PREFIX} --no-audit --no-fund ${pnpm}`, advice);
  // .pnpmfile.cjs makes --prod include the build tools.
  const selection = isFull ? '--prod=false' : '--prod --filter barksim-workspace --filter barksim...';
  await runOrExit(`pnpm install --frozen-lockfile --config.confirmModulesPurge=false ${selection}`, advice);
}

/** @param {Scope} scope */
async function build(scope) {
  console.error('Building ...');
  // turbo restores its cache on top of existing files, so leftovers from another commit would end up in the package.
  for (const name of scope === 'all' ? ['barksim', 'barkfs'] : ['barksim'])
    fs.rmSync(path.join(root, 'packages', name, 'bundle'), { recursive: true, force: true });
  await runOrExit(`${TURBO} ${BUILD_TASKS[scope]}`, 'The build failed with the errors above.');
}

/**
 * Prints nothing unless the command fails.
 *
 * @param {string} commandLine
 * @param {string} advice
 */
async function runOrExit(commandLine, advice) {
  const { status, output } = await runTool(commandLine, 'keep');
  if (status === 0) return;
  console.error(`${output.trim()}\n${advice}`);
  const isInterrupted = status === 130 || status === 143;
  process.exit(isInterrupted ? status : 3);
}
