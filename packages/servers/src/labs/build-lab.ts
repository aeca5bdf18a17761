/** Compiles a lab checkout to WebAssembly with `packages/servers/labs/compiler`, and caches the result. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { digestOf, findCache, markUsed, storeInCache } from '@barksim/processes/cache-directory';
import { GO_HOST } from '@barksim/processes/wasm';
import { ScenarioError } from '@barksim/sim-core';
import { quoteLines } from '../supervised/server-error.ts';
import type { LabCheckout } from './lab-checkout.ts';

const LABS = new URL('../../labs/', import.meta.url);
const COMPILER = new URL('compiler/', LABS);
const MIN_GO_MINOR = 27;
const INSTALL_GO = `expected Go 1.${MIN_GO_MINOR} or later on the PATH. Install it from https://go.dev/dl`;

/** The packages that barksim adds to the checkout's module, by folder. */
const PACKAGES = {
  barksim: GO_HOST,
  'barksim/hooks': new URL('hooks/', LABS),
  'barksim/service': new URL('service/', LABS),
};

/** Returns the path of the cached module. Throws ScenarioError if Go is missing or reports errors. */
export function buildLab(checkout: LabCheckout, onBuild: () => void): string {
  const { root, module, raft, sources } = checkout;
  const request = JSON.stringify({ module, raft, sources: Object.fromEntries(sources), added: readPackages(checkout) });
  const digest = digestOf(findGoVersion(root), request, readGoFiles(COMPILER));
  const cached = path.join(findCache('servers'), `lab-${digest}.bin`);
  if (!fs.existsSync(cached)) {
    onBuild();
    storeInCache(cached, compile(root, request));
  }
  if (!fs.existsSync(cached))
    throw new ScenarioError(`cannot write to ${path.dirname(cached)}: set BARKSIM_CACHE to a writable folder`);
  markUsed(cached);
  return cached;
}

/** Returns barksim's Go files, with the import paths that they have in the checkout. */
function readPackages({ module, raft }: LabCheckout): Record<string, string> {
  const adapt = (text: string): string =>
    text.replaceAll('lab/raft', `lab/${raft}`).replaceAll(/(?<="|\\t)lab\//g, `${module}/`);
  const files = Object.entries(PACKAGES).flatMap(([to, from]) =>
    readGoFiles(from).map(([name, text]) => [`${to}/${name}`, adapt(text)]),
  );
  return Object.fromEntries(files);
}

function readGoFiles(folder: URL): [name: string, text: string][] {
  const names = fs.readdirSync(folder).filter((name) => name.endsWith('.go'));
  return names.sort().map((name) => [name, fs.readFileSync(new URL(name, folder), 'utf8')]);
}

function findGoVersion(root: string): string {
  const { error, status, stdout, stderr } = runGo(root, ['env', 'GOVERSION']);
  if (error !== undefined) throw new ScenarioError(`cannot run go: ${INSTALL_GO}`);
  if (status !== 0) throw new ScenarioError(`cannot run go in ${root}: ${String(stderr).trim()}`);
  const version = String(stdout).trim();
  if (Number(/go1\.(\d+)/.exec(version)?.[1]) >= MIN_GO_MINOR) return version;
  throw new ScenarioError(`${version || 'your Go'} is too old: ${INSTALL_GO}`);
}

function compile(root: string, request: string): Buffer {
  const compiler = readGoFiles(COMPILER).map(([name]) => fileURLToPath(new URL(name, COMPILER)));
  const { status, stdout, stderr } = runGo(root, ['run', ...compiler], request);
  if (status === 0) return stdout;
  const errors = String(stderr)
    .split('\n')
    .filter((line) => !/^(?:go: downloading .*|exit status \d+)?$/.test(line));
  throw new ScenarioError(`cannot compile the lab in ${root} for WebAssembly:${quoteLines(errors)}`);
}

function runGo(cwd: string, args: readonly string[], input = ''): SpawnSyncReturns<Buffer> {
  // The user's flags, such as -race, may not work with WebAssembly.
  const env = { ...process.env, GOOS: '', GOARCH: '', GOFLAGS: '-mod=readonly', CGO_ENABLED: '0' };
  return spawnSync('go', args, { cwd, env, input, maxBuffer: Infinity });
}
