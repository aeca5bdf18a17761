/** Decides which files of a project a build gets, and which of them make it run again. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { findCache, HIDDEN_SETTINGS, ignoringErrors } from '@barksim/processes';
import { foldersAbove, isOfSqlite, listNames, withWorkspace } from '../confinement/project-copy.ts';
import type { PlacedStep } from './build-step.ts';

/** Those in `node_modules` say what is really installed. */
const LOCK_FILES = [
  'package-lock.json',
  'pnpm-lock.yaml',
  'yarn.lock',
  'bun.lock',
  ...['.package-lock.json', '.pnpm/lock.yaml', '.yarn-integrity'].map((name) => `node_modules/${name}`),
];
const FRAMEWORK_OUTPUT = /\/\.(?:next|nuxt|output|svelte-kit)$/;
/** Frameworks have sources in a few hidden folders. */
const HIDDEN_FOLDER = /\/\.(?!(?:server|client|config|well-known)$)[^/]+$/;
const NO_SOURCE = /\/node_modules$|\.(?:sim|test|spec)\.[cm]?[jt]sx?$|\.(?:log|tsbuildinfo)$/;
/** Tests and their output, beside a `package.json`. Deeper down, such a name may be a route. */
const OF_TESTS = /\/(?:sim|barksim-failures|coverage|test-results|playwright-report|[^/]+\.(?:txt|out))$/;
/** A larger file counts by its size and time. */
const MAX_HASHED_BYTES = 4 << 20;

/** Whether a file is the state of one checkout: its settings, its data, or an earlier build. A build must not depend on it. */
export function isLocalState(file: string): boolean {
  const isSettings = HIDDEN_SETTINGS.test(file) && !file.endsWith('.npmrc');
  return isSettings || FRAMEWORK_OUTPUT.test(file) || file === path.dirname(findCache('builds')) || isOfSqlite(file);
}

export function digestSources({ command, inputs, cwd, databases }: PlacedStep): string {
  const folders = withWorkspace(cwd);
  const repository = [cwd, ...foldersAbove(cwd)].find((folder) => fs.existsSync(path.join(folder, '.git')));
  const ofCommand = inputs ?? (command === undefined ? [] : [folders.at(-1)!, repository ?? cwd]);
  const locks = folders.flatMap((folder) => LOCK_FILES.map((name) => path.join(folder, name)));
  const hash = createHash('sha256');
  const visited = new Set<string>();
  const add = (file: string): void => {
    const [status, real] = [fs.statSync(file), fs.realpathSync(file)];
    if (status.isFile())
      hash
        .update(`${file} ${status.size} `)
        .update(status.size > MAX_HASHED_BYTES ? String(status.mtimeMs) : fs.readFileSync(file));
    if (!status.isDirectory() || visited.has(real)) return;
    visited.add(real);
    for (const name of listNames(file).sort())
      ignoringErrors(() => void (isSource(path.join(file, name)) && add(path.join(file, name))));
  };
  // The build cannot read a missing or forbidden file either.
  for (const file of [...ofCommand, ...databases.flatMap(({ sources }) => sources), ...locks])
    ignoringErrors(() => add(file));
  return hash.digest('hex');
}

function isSource(file: string): boolean {
  if (HIDDEN_FOLDER.test(file) && fs.statSync(file).isDirectory()) return false;
  if (OF_TESTS.test(file) && fs.existsSync(path.join(file, '../package.json'))) return false;
  return !NO_SOURCE.test(file) && !isLocalState(file);
}
