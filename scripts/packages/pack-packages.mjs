// @ts-check
/** Creates the same tarballs that `pnpm publish` would. */
import fs from 'node:fs';
import path from 'node:path';
// oxlint-disable-next-line eslint/no-restricted-imports -- only this script needs the function
import { shipNativeParts } from '../../packages/servers/dist/supervised/native.js';
import { runTool } from '../bootstrap/child.mjs';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';

/** The published packages. The second one depends on the first. */
export const PUBLISHED = ['barksim', 'barkfs'];

const NATIVE = path.join(WORKSPACE_ROOT, 'packages/barksim/bundle/native');
const CROSS_COMPILERS = { x64: 'x86_64-linux-gnu-gcc', arm64: 'aarch64-linux-gnu-gcc' };

/**
 * @param {readonly string[]} names the packages, which must already be built
 * @param {string} folder for the tarballs
 * @returns {Promise<string[]>} the tarballs, in the order of `names`
 */
export async function packPackages(names, folder) {
  if (process.platform === 'linux') addNativeParts();
  const command = `pnpm -r ${names.map((name) => `--filter ${name}`).join(' ')} pack --out "${folder}/%s.tgz"`;
  const { status, output } = await runTool(command, 'keep');
  // In a clone, the native parts are compiled on first use, and the tests rely on that.
  fs.rmSync(path.join(NATIVE, 'built'), { recursive: true, force: true });
  if (status !== 0) throw new Error(`${output}\nCannot pack ${names.join(', ')}: pnpm exited with status ${status}.`);
  return tarballsIn(folder, names);
}

/**
 * @param {string} folder
 * @param {readonly string[]} names of packages
 */
export function tarballsIn(folder, names) {
  return names.map((name) => path.resolve(folder, `${name}.tgz`));
}

/** Builds the supervisor and the preloaded library, so that users need no compiler. */
function addNativeParts() {
  for (const [arch, compiler] of Object.entries(CROSS_COMPILERS)) {
    try {
      shipNativeParts(NATIVE, arch === process.arch ? undefined : { arch, compiler });
    } catch (error) {
      console.error(`Users of the package on ${arch} will need a compiler: ${/** @type {Error} */ (error).message}`);
    }
  }
}
