// @ts-check
/** Paths in the workspace. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

export const WORKSPACE_ROOT = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '..', '..');

/** Packages with this file also have a bundle. */
export const BUNDLER_CONFIG = 'rolldown.config.ts';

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
 * @returns {string} a file in a folder that git ignores and users may delete
 */
export function scratchFile(root, name) {
  return path.join(root, '.barksim', name);
}

/**
 * The part of the workspace that a task needs. `barksim`: the command line, without the tools and packages that only
 * tests, linters and the gallery use.
 *
 * @typedef {'barksim' | 'all'} Scope
 */

/**
 * @param {string} root
 * @param {Scope} scope
 * @returns {string[]} the folders of the packages in the scope
 */
export function foldersIn(root, scope) {
  const folders = packageFolders(root);
  if (scope === 'all') return folders;
  const needed = new Set(['barksim']);
  const folderOf = new Map(folders.map((folder) => [readManifest(root, folder).name, folder]));
  for (const name of needed) {
    const { dependencies, devDependencies } = readManifest(root, /** @type {string} */ (folderOf.get(name)));
    for (const other of Object.keys({ ...dependencies, ...devDependencies }))
      if (folderOf.has(other)) needed.add(other);
  }
  return [...needed].map((name) => /** @type {string} */ (folderOf.get(name)));
}

/**
 * @param {string} root
 * @param {string} folder
 * @returns {any}
 */
export function readManifest(root, folder) {
  return JSON.parse(fs.readFileSync(path.join(root, folder, 'package.json'), 'utf8'));
}

/**
 * A stamp is a file that records the scope and the inputs of the last installation or build.
 *
 * @param {string} file
 * @param {Scope} scope
 * @param {string} inputs a hash
 * @returns {boolean} whether the stamp has these inputs, and includes the scope
 */
export function hasStamp(file, scope, inputs) {
  return fs.existsSync(file) && [`all ${inputs}`, `${scope} ${inputs}`].includes(fs.readFileSync(file, 'utf8'));
}

/**
 * @param {string} file
 * @param {Scope} scope
 * @param {string} inputs
 */
export function writeStamp(file, scope, inputs) {
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, `${scope} ${inputs}`);
}
