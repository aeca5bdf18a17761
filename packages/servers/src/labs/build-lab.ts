/**
 * Compiles a lab checkout to WebAssembly, together with the service in `packages/servers/labs`. It uses Go's `-overlay`
 * flag to add files and hooks, so nothing in the checkout changes. The hooks keep all line numbers.
 */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { digestOf, findCache, markUsed, storeInCache } from '@barksim/processes/cache-directory';
import { GO_HOST } from '@barksim/processes/wasm';
import { ScenarioError } from '@barksim/sim-core';
import { quoteLines } from '../supervised/server-error.ts';
import { sourcesIn, type LabCheckout } from './lab-checkout.ts';

const SERVICE = new URL('../../labs/', import.meta.url);
const MIN_GO_MINOR = 27;
const INSTALL_GO = `expected Go 1.${MIN_GO_MINOR} or later on the PATH. Install it from https://go.dev/dl`;

/** Maps paths in the module to the contents that the compiler sees. */
type Overlay = Map<string, string>;

const NETWORK_HOOK = `
var BarksimCall func(peer int, method string, args, reply interface{}) bool

func BarksimEnd(peer int) *ClientEnd { return &ClientEnd{endname: peer} }

func (e *ClientEnd) Call(method string, args, reply interface{}) bool {
	return BarksimCall(e.endname.(int), method, args, reply)
}
`;

const PERSISTER_HOOK = `
var barksimAfterSave func(state, snapshot []byte)

func (*Persister) BarksimOpen(state, snapshot []byte, afterSave func(state, snapshot []byte)) *Persister {
	ps := MakePersister()
	ps.raftstate, ps.snapshot, barksimAfterSave = state, snapshot, afterSave
	return ps
}

func (ps *Persister) barksimSave() { barksimAfterSave(ps.ReadRaftState(), ps.ReadSnapshot()) }
`;

const LOOP_HOOK = '\nvar BarksimCountIteration = func(place string) {}\n';

/**
 * Calls that don't work in a WebAssembly node, and the functions that replace them. Each of those receives the original
 * function first, so that its import stays in use.
 */
const STAND_INS: readonly (readonly [call: RegExp, standIn: string])[] = [
  // Go would wait for signals with a busy loop. The lab's tester has listened for Ctrl-C since 2025.
  [/\b(signal\.Notify)\(/g, 'func(...interface{}) {}'],
  // A solution only writes files for its debug output, which belongs in the report.
  [/\b(os\.(?:Create|OpenFile))\(/g, 'func(...interface{}) (*os.File, error) { return os.NewFile(2, "log"), nil }'],
  [/\b(os\.(?:Mkdir|Remove)(?:All)?)\(/g, 'func(...interface{}) error { return nil }'],
];

const CALL_METHOD = /^(func \(\w+ \*ClientEnd\) )Call\(/m;
/** Matches the first line of each of the persister's methods, except those that the hook itself calls. */
const PERSISTER_METHOD = /^func \((\w+) \*Persister\) (?!Read|\w*Size\()[A-Z][^]*?\{/gm;
/** Matches the first line of a loop that doesn't range over a collection. */
const LOOP = /^\s*for\b(?:(?!\brange\b|\/\/)[^{])*\{(?=\s*(?:\/\/.*)?$)/;

/** Returns the path of the cached module. Throws ScenarioError if Go is missing or reports errors. */
export function buildLab(checkout: LabCheckout, onBuild: () => void): string {
  const overlay = new Map([...addHooks(checkout), ...addService(checkout)]);
  const digest = digestOf(findGoVersion(checkout.root), [...checkout.sources], [...overlay]);
  const cached = path.join(findCache('servers'), `lab-${digest}.bin`);
  if (!fs.existsSync(cached)) {
    onBuild();
    storeInCache(cached, compile(checkout, overlay));
  }
  if (!fs.existsSync(cached))
    throw new ScenarioError(`cannot write to ${path.dirname(cached)}: set BARKSIM_CACHE to a writable folder`);
  markUsed(cached);
  return cached;
}

function addHooks(checkout: LabCheckout): Overlay {
  const { raft, sources } = checkout;
  const overlay: Overlay = new Map();
  for (const [file, text] of sourcesIn(checkout, raft)) {
    const count = (line: string, at: number): string =>
      line.replace(LOOP, (start) => `${start} BarksimCountIteration("${file}:${at + 1}");`);
    overlay.set(file, text.split('\n').map(count).join('\n'));
  }
  const edit = (file: string, change: (text: string) => string): unknown =>
    overlay.set(file, change(overlay.get(file) ?? sources.get(file)!));

  edit(`${raft}/raft.go`, (text) => text + LOOP_HOOK);
  const network = findDeclaration(checkout, ['labrpc'], CALL_METHOD, 'ClientEnd.Call');
  edit(network, (text) => text.replace(CALL_METHOD, '$1callInProcess(') + NETWORK_HOOK);
  const persister = findDeclaration(checkout, [raft, 'tester1'], /^type Persister struct/m, 'Persister');
  edit(persister, (text) => text.replaceAll(PERSISTER_METHOD, '$& defer $1.barksimSave();') + PERSISTER_HOOK);
  for (const [file, original] of sources)
    for (const [call, standIn] of STAND_INS)
      if (original.search(call) >= 0) edit(file, (text) => text.replaceAll(call, `${standIn}($1, `));
  return overlay;
}

function findDeclaration(checkout: LabCheckout, folders: readonly string[], pattern: RegExp, name: string): string {
  const found = folders.flatMap((folder) => sourcesIn(checkout, folder)).find(([, text]) => pattern.test(text));
  if (found !== undefined) return found[0];
  throw new ScenarioError(`cannot find ${name} in ${checkout.root}: expected it in ${folders.join(' or ')}`);
}

function addService({ module, raft }: LabCheckout): Overlay {
  const copy = (from: URL, to: string): [string, string][] => {
    const names = fs.readdirSync(from).filter((name) => name.endsWith('.go'));
    return names.sort().map((name) => {
      const text = fs.readFileSync(new URL(name, from), 'utf8');
      return [`${to}/${name}`, text.replaceAll('lab/raft', `lab/${raft}`).replaceAll(/(?<="|\\t)lab\//g, `${module}/`)];
    });
  };
  return new Map([...copy(GO_HOST, 'barksim'), ...copy(SERVICE, 'barksim/service')]);
}

function findGoVersion(root: string): string {
  const { error, status, stdout, stderr } = runGo(root, ['env', 'GOVERSION']);
  if (error !== undefined) throw new ScenarioError(`cannot run go: ${INSTALL_GO}`);
  if (status !== 0) throw new ScenarioError(`cannot run go in ${root}: ${stderr.trim()}`);
  const version = stdout.trim();
  if (Number(/go1\.(\d+)/.exec(version)?.[1]) >= MIN_GO_MINOR) return version;
  throw new ScenarioError(`${version || 'your Go'} is too old: ${INSTALL_GO}`);
}

function compile({ root }: LabCheckout, overlay: Overlay): Buffer {
  const folder = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-lab-'));
  const write = (name: string, text: string): string => {
    const file = path.join(folder, name);
    fs.mkdirSync(path.dirname(file), { recursive: true });
    fs.writeFileSync(file, text);
    return file;
  };
  try {
    const replaced = [...overlay].map(([file, text]) => [path.join(root, file), write(file, text)]);
    const overlayFile = write('overlay.json', JSON.stringify({ Replace: Object.fromEntries(replaced) }));
    const output = path.join(folder, 'lab.wasm');
    // Leave out paths and commits, so that every copy of the checkout gives the same runs.
    const flags = ['-buildmode=c-shared', '-trimpath', '-buildvcs=false', `-overlay=${overlayFile}`, `-o=${output}`];
    const { status, stderr } = runGo(root, ['build', ...flags, './barksim/service']);
    if (status === 0) return fs.readFileSync(output);
    // Go names the overlay's copies.
    const errors = stderr
      .replaceAll(folder, root)
      .split('\n')
      .filter((line) => line !== '' && !line.startsWith('go: downloading'));
    throw new ScenarioError(`cannot compile the lab in ${root} for WebAssembly:${quoteLines(errors)}`);
  } finally {
    fs.rmSync(folder, { recursive: true });
  }
}

function runGo(cwd: string, args: readonly string[]): SpawnSyncReturns<string> {
  // The user's flags, such as -race, may not work with WebAssembly.
  const env = { ...process.env, GOOS: 'wasip1', GOARCH: 'wasm', GOFLAGS: '-mod=readonly', CGO_ENABLED: '0' };
  return spawnSync('go', args, { cwd, env, encoding: 'utf8' });
}
