// @ts-check
/** Paths in the workspace. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const WORKSPACE_ROOT = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..', '..');

/**
 * @param {string} root
 * @returns {string[]} the folders of all packages, relative to the root, sorted by name
 */
export function packageFolders(root) {
  return fs
    .readdirSync(path.join(root, 'packages'))
    .sort()
    .map((name) => path.join('packages', name))
    .filter((folder) => fs.existsSync(path.join(root, folder, 'package.json')));
}

/**
 * @param {string} root
 * @param {string} name
 * @returns {string} a path in the git-ignored scratch folder, which is safe to delete
 */
export function scratchFile(root, name) {
  return path.join(root, '.barksim', name);
}
