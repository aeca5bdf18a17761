// @ts-check
/**
 * A stamp records what the last install or build started from, so that we can skip it. pnpm and turbo can't do that for
 * us: they're too slow to start before every command, and a turbo cache hit rewrites files that may be in use.
 */
import crypto from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { packageFolders, scratchFile } from './workspace.mjs';

/** @typedef {'install' | 'build'} Step */

/**
 * How much of the workspace a task needs: the command line, that plus the type declarations for packing it, or
 * everything. Each scope includes the ones before it.
 *
 * @typedef {typeof SCOPES[number]} Scope
 */
const SCOPES = /** @type {const} */ (['barksim', 'tarball', 'all']);

/** A path that starts with `*` applies to the root, the docs site and every package. */
const FILES = {
  install: {
    inputs: ['pnpm-lock.yaml', 'pnpm-workspace.yaml', '.pnpmfile.cjs', '*/package.json'],
    outputs: ['*/node_modules'],
  },
  build: {
    inputs: ['pnpm-lock.yaml', 'turbo.json', 'tsconfig.json', 'tsconfig.base.json', 'packages', 'examples', 'editors'],
    outputs: ['*/dist', '*/bundle', '*/types'],
  },
};

/** Tests and generated files don't affect the build. */
const IGNORED = [
  /^packages\/[^/]+\/(test|golden|dist|bundle|types|coverage)$/,
  /^examples\/[^/]+\/target$/,
  /\/(node_modules|\.turbo|\.test-results|sim\/failures|barksim-failures)$/,
  /\.tsbuildinfo$/,
];

/** @type {(root: string, step: Step, scope: Scope) => boolean} */
export function isUpToDate(root, step, scope) {
  try {
    /** @type {{ scope: Scope, inputs: string, outputs: string[] }} */
    const stamp = JSON.parse(fs.readFileSync(scratchFile(root, `${step}.json`), 'utf8'));
    const coversScope = SCOPES.indexOf(stamp.scope) >= SCOPES.indexOf(scope);
    const hasOutputs = stamp.outputs.every((folder) => fs.existsSync(path.join(root, folder)));
    return coversScope && hasOutputs && stamp.inputs === hashInputs(root, step);
  } catch {
    // The stamp is missing or half written.
    return false;
  }
}

/**
 * Runs `work` unless the step is up to date. Saves the stamp only if it succeeds.
 *
 * @type {(root: string, step: Step, scope: Scope, work: () => Promise<void>) => Promise<void>}
 */
export async function update(root, step, scope, work) {
  if (isUpToDate(root, step, scope)) return;
  const file = scratchFile(root, `${step}.json`);
  fs.rmSync(file, { force: true });
  // Hash first, so that an edit during the build triggers another one.
  const inputs = hashInputs(root, step);
  await work();
  fs.mkdirSync(path.dirname(file), { recursive: true });
  fs.writeFileSync(file, JSON.stringify({ scope, inputs, outputs: findExisting(root, FILES[step].outputs) }));
}

/** @type {(root: string, step: Step) => string} */
function hashInputs(root, step) {
  // Some dependencies contain platform-specific binaries.
  const hash = crypto.createHash('sha256').update(`${process.platform} ${process.arch}`);
  /** @param {string} file */
  function add(file) {
    if (IGNORED.some((pattern) => pattern.test(file))) return;
    const stat = fs.lstatSync(`${root}/${file}`);
    if (stat.isDirectory()) fs.readdirSync(`${root}/${file}`).forEach((name) => add(`${file}/${name}`));
    else hash.update(`${file} ${stat.size} ${stat.mtimeMs} ${stat.ctimeMs}\n`);
  }
  findExisting(root, FILES[step].inputs).forEach(add);
  return hash.digest('hex');
}

/** @type {(root: string, patterns: string[]) => string[]} */
function findExisting(root, patterns) {
  const files = ['.', 'docs', ...packageFolders(root)].flatMap((folder) =>
    patterns.map((each) => each.replace('*', folder)),
  );
  return [...new Set(files)].filter((file) => fs.existsSync(path.join(root, file)));
}
