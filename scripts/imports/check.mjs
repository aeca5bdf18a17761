// @ts-check
/** Checks the imports between packages: in manifests, TypeScript references and source files. */
import fs from 'node:fs';
import { builtinModules } from 'node:module';
import path from 'node:path';
import { BUNDLER_CONFIG, packageFolders } from '../bootstrap/workspace.mjs';
import { readImports } from './read-imports.mjs';

/** The checked folders of a package. Files in `src` must not import from the others. */
const CODE_FOLDERS = ['src', 'test', 'bench'];

/** The only file outside of its package that a test may import. */
const TEST_KIT = 'test-kit.ts';

/**
 * @typedef {object} Package
 * @property {string} name
 * @property {string} folder relative to the root
 * @property {any} manifest
 * @property {boolean} isBundled whether its bundle contains the development dependencies that it imports
 */

/**
 * @param {string} root of the workspace
 * @param {Readonly<Record<string, readonly string[]>>} allowedImports by package
 * @returns {string[]} a line for each problem: where it is, what is wrong, and what is allowed
 */
export function checkImports(root, allowedImports) {
  const rootManifest = readJson(path.join(root, 'package.json'));
  const packages = packageFolders(root).map((folder) => {
    const manifest = readJson(path.join(root, folder, 'package.json'));
    const isBundled = fs.existsSync(path.join(root, folder, BUNDLER_CONFIG));
    return { name: manifest.name, folder, manifest, isBundled };
  });
  return packages.flatMap((owner) => {
    const allowed = allowedImports[owner.name];
    if (allowed === undefined)
      return [`${owner.folder}: ${owner.name} is missing in scripts/imports/allowed-imports.mjs`];
    return [
      ...checkManifest(owner, allowed, allowedImports),
      ...checkReferences(root, owner, packages, allowed),
      ...checkFiles(root, owner, allowed, allowedImports, rootManifest),
    ];
  });
}

/**
 * @param {Package} owner
 * @param {readonly string[]} allowed
 * @param {Readonly<Record<string, readonly string[]>>} allowedImports
 */
function checkManifest(owner, allowed, allowedImports) {
  return dependenciesOf(owner.manifest, ['dependencies', 'devDependencies', 'peerDependencies'])
    .filter((name) => name in allowedImports && !allowed.includes(name))
    .map((name) => `${path.join(owner.folder, 'package.json')}: depends on ${name}; ${mayImport(owner.name, allowed)}`);
}

/**
 * @param {string} root
 * @param {Package} owner
 * @param {Package[]} packages
 * @param {readonly string[]} allowed
 */
function checkReferences(root, owner, packages, allowed) {
  const file = path.join(owner.folder, 'tsconfig.json');
  if (!fs.existsSync(path.join(root, file))) return [];
  /** @type {{ path: string }[]} */
  const references = readJson(path.join(root, file)).references ?? [];
  return references.flatMap((reference) => {
    const target = packages.find((candidate) => candidate.folder === path.join(owner.folder, reference.path));
    if (target === undefined) return [`${file}: refers to ${reference.path}, which is not a package`];
    return allowed.includes(target.name)
      ? []
      : [`${file}: refers to ${target.name}; ${mayImport(owner.name, allowed)}`];
  });
}

/**
 * @param {string} root
 * @param {Package} owner
 * @param {readonly string[]} allowed
 * @param {Readonly<Record<string, readonly string[]>>} allowedImports
 * @param {any} rootManifest
 */
function checkFiles(root, owner, allowed, allowedImports, rootManifest) {
  /** @type {string[]} */
  const problems = [];
  /** @type {Map<string, string[]>} */
  const runTimeImports = new Map();
  for (const file of sourceFiles(root, owner.folder)) {
    /** @type {string[]} */
    const targets = [];
    for (const { specifier, line, typeOnly } of readImports(fs.readFileSync(path.join(root, file), 'utf8'))) {
      const problem = specifier.startsWith('.')
        ? relativeProblem(root, owner, file, specifier)
        : packageProblem(owner, file, specifier, allowed, allowedImports, rootManifest);
      if (problem !== undefined) problems.push(`${file}:${line}: imports ${specifier}; ${problem}`);
      else if (specifier.startsWith('.') && !typeOnly) targets.push(path.join(path.dirname(file), specifier));
    }
    runTimeImports.set(file, targets);
  }
  return [...problems, ...cycles(runTimeImports)];
}

/**
 * @param {string} root
 * @param {Package} owner
 * @param {string} file
 * @param {string} specifier
 * @returns {string | undefined}
 */
function relativeProblem(root, owner, file, specifier) {
  const target = path.join(path.dirname(file), specifier);
  const inside = path.relative(owner.folder, target);
  const isSource = path.relative(owner.folder, file).startsWith(`src${path.sep}`);
  if (target === TEST_KIT && !isSource) return undefined;
  if (inside.startsWith('..')) return 'import another package by its name';
  if (isSource && !inside.startsWith(`src${path.sep}`)) return 'files in src may only import from src';
  return fs.existsSync(path.join(root, target)) ? undefined : 'no such file';
}

/**
 * @param {Package} owner
 * @param {string} file
 * @param {string} specifier
 * @param {readonly string[]} allowed
 * @param {Readonly<Record<string, readonly string[]>>} allowedImports
 * @param {any} rootManifest
 * @returns {string | undefined}
 */
function packageProblem(owner, file, specifier, allowed, allowedImports, rootManifest) {
  if (specifier.startsWith('node:')) return undefined;
  if (builtinModules.includes(specifier)) return `write node:${specifier}`;
  const [first = '', second = ''] = specifier.split('/');
  const name = specifier.startsWith('@') ? `${first}/${second}` : first;
  if (name in allowedImports) {
    // The project that tests run vitest in imports the package as users do.
    if (name === owner.name && file.split(path.sep).includes('vitest-project')) return undefined;
    if (name === owner.name) return 'import the file, not the package';
    if (!allowed.includes(name)) return mayImport(owner.name, allowed);
    if (!['', '/inside', '/internal', '/servers', '/simulator', '/testing'].includes(specifier.slice(name.length)))
      return `import ${name}, not a file in it`;
  }
  const isSource = path.relative(owner.folder, file).startsWith(`src${path.sep}`);
  const declared = isSource
    ? dependenciesOf(owner.manifest, [
        'dependencies',
        'peerDependencies',
        ...(owner.isBundled ? ['devDependencies'] : []),
      ])
    : [
        ...dependenciesOf(owner.manifest, ['dependencies', 'devDependencies']),
        ...dependenciesOf(rootManifest, ['devDependencies']),
      ];
  return declared.includes(name)
    ? undefined
    : `${path.join(owner.folder, 'package.json')} does not list this dependency`;
}

/**
 * Finds import cycles in a package. In a cycle, the order in which modules run depends on the first import. Type
 * imports do not count.
 *
 * @param {Map<string, string[]>} imports
 * @returns {string[]} a line for each cycle
 */
function cycles(imports) {
  /** @type {string[]} */
  const found = [];
  /** @type {Set<string>} */
  const done = new Set();
  /** @type {string[]} */
  const trail = [];
  /** @param {string} file */
  const visit = (file) => {
    const start = trail.indexOf(file);
    if (start >= 0) {
      found.push(`${file}: import cycle: ${[...trail.slice(start), file].join(' -> ')}`);
      return;
    }
    if (done.has(file)) return;
    trail.push(file);
    for (const target of imports.get(file) ?? []) visit(target);
    trail.pop();
    done.add(file);
  };
  for (const file of imports.keys()) visit(file);
  return found;
}

/**
 * @param {string} owner
 * @param {readonly string[]} allowed
 */
function mayImport(owner, allowed) {
  return `${owner} may import ${allowed.length === 0 ? 'no package of this repository' : allowed.join(', ')}`;
}

/**
 * @param {any} manifest
 * @param {string[]} kinds
 * @returns {string[]}
 */
function dependenciesOf(manifest, kinds) {
  return kinds.flatMap((kind) => Object.keys(manifest[kind] ?? {}));
}

/**
 * @param {string} root
 * @param {string} folder
 * @returns {string[]} relative to the root
 */
function sourceFiles(root, folder) {
  return CODE_FOLDERS.map((name) => path.join(folder, name))
    .filter((inside) => fs.existsSync(path.join(root, inside)))
    .flatMap((inside) =>
      fs
        .readdirSync(path.join(root, inside), { recursive: true, encoding: 'utf8' })
        .map((name) => path.join(inside, name)),
    )
    .filter((file) => /\.[cm]?[jt]s$/.test(file))
    .sort();
}

/** @param {string} file */
function readJson(file) {
  return JSON.parse(fs.readFileSync(file, 'utf8'));
}
