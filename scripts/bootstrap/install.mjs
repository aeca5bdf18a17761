// @ts-check
/**
 * Installs the dependencies if the lockfile or a manifest has changed. A file in node_modules has the hash of the files
 * at the last installation.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { isNetworkError, networkError, PNPM_VERSION, runWithPnpm } from './pnpm.mjs';
import { SetupError } from './setup-error.mjs';
import { foldersIn, hasStamp, packageFolders, readManifest, writeStamp } from './workspace.mjs';

/** @import { Scope } from './workspace.mjs' */

/** With --prod, pnpm also installs what the build needs (see .pnpmfile.cjs). */
const SELECTION = { all: '--prod=false', barksim: '--prod --filter barksim-workspace --filter barksim...' };

/** @param {string} root */
function stampFile(root) {
  return path.join(root, 'node_modules', '.installed-for');
}

/**
 * @param {string} root
 * @returns {string} a hash of the lockfile and all manifests
 */
function installInputs(root) {
  const hash = crypto.createHash('sha256');
  const manifests = ['', ...packageFolders(root)].map((folder) => path.join(folder, 'package.json'));
  for (const file of ['pnpm-lock.yaml', 'pnpm-workspace.yaml', '.pnpmfile.cjs', ...manifests]) {
    hash
      .update(`${file}\0`)
      .update(fs.readFileSync(path.join(root, file)))
      .update('\0');
  }
  // Some packages contain a program for a single platform.
  return hash.update(`${process.platform} ${process.arch}`).digest('hex');
}

/**
 * @param {string} root
 * @param {Scope} scope
 * @returns {boolean}
 */
export function isInstalled(root, scope) {
  if (!hasStamp(stampFile(root), scope, installInputs(root))) return false;
  return foldersIn(root, scope).every((folder) => {
    const { dependencies, devDependencies } = readManifest(root, folder);
    const names = Object.keys({ ...dependencies, ...(scope === 'all' ? devDependencies : {}) });
    return names.every((name) => fs.existsSync(path.join(root, folder, 'node_modules', name)));
  });
}

/**
 * Prints nothing unless the installation fails.
 *
 * @param {string} root
 * @param {Scope} needed
 */
export async function install(root, needed) {
  const inputs = installInputs(root);
  // pnpm would remove the rest of a complete installation.
  const scope = fs.existsSync(path.join(root, 'packages', 'gallery', 'node_modules')) ? 'all' : needed;
  const options = `--frozen-lockfile ${SELECTION[scope]} --config.confirmModulesPurge=false --reporter=append-only`;
  const { status, output } = await runWithPnpm(root, `pnpm install ${options}`, 'keep');
  if (status !== 0) throw installError(status, output.trimEnd());
  writeStamp(stampFile(root), scope, inputs);
}

/**
 * @param {number} status
 * @param {string} output
 */
function installError(status, output) {
  if (status > 128) return new SetupError('The installation was interrupted. Run the command again.', status);
  if (isNetworkError(output)) return networkError(output);
  if (/ERR_PNPM_(OUTDATED_LOCKFILE|LOCKFILE_CONFIG_MISMATCH)/.test(output)) {
    return new SetupError(
      `${output}\npnpm-lock.yaml does not match the package.json files. Update it, and commit it:\n` +
        `  npx pnpm@${PNPM_VERSION} install`,
    );
  }
  return new SetupError(`${output}\npnpm install failed with exit status ${status}. Its output is above.`);
}
