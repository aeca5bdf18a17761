// @ts-check
/** Packs packages as `pnpm publish` does. */
import fs from 'node:fs';
import path from 'node:path';
// oxlint-disable-next-line eslint/no-restricted-imports -- only this script needs the function
import { nameOfLibrary, shipLibrary } from '../../packages/servers/dist/real/library.js';
import { runWithPnpm } from '../bootstrap/pnpm.mjs';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';

/** The published packages. The second one depends on the first. */
export const PUBLISHED = ['barksim', 'barkfs'];

const NATIVE = path.join(WORKSPACE_ROOT, 'packages/barksim/bundle/native');

/**
 * @param {readonly string[]} names of packages, which are built
 * @param {string} folder for the tarballs
 * @returns {Promise<string[]>} the tarballs, in the order of `names`
 */
export async function packPackages(names, folder) {
  if (process.platform === 'linux') addLibrary();
  const command = `pnpm -r ${names.map((name) => `--filter ${name}`).join(' ')} pack --out "${folder}/%s.tgz"`;
  const { status, output } = await runWithPnpm(WORKSPACE_ROOT, command, 'keep');
  // The clone itself compiles the library on first use, and its tests check that.
  fs.rmSync(path.join(NATIVE, nameOfLibrary()), { force: true });
  if (status !== 0) throw new Error(`${output}\nCannot pack ${names.join(', ')}: pnpm ended with status ${status}.`);
  return names.map((name) => path.join(folder, `${name}.tgz`));
}

/** Builds the library that real servers preload, so that users need no compiler. */
function addLibrary() {
  try {
    shipLibrary(NATIVE);
  } catch (error) {
    console.error(`The package gets no built library: ${/** @type {Error} */ (error).message}`);
  }
}
