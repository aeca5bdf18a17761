/**
 * Finds or compiles the C components in `native/`: the supervisor, which runs servers deterministically, and the
 * library that sandboxes the user's commands.
 */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { digestOf } from '@barksim/processes';
import { projectMap } from '@barksim/processes/current-project';
import { ScenarioError } from '@barksim/sim-core';
import { cached } from './cache.ts';
import { installCommand } from './installation.ts';
import { withServerDirectory } from './server-directory.ts';

/** The file name of the sandbox library. */
export const LIBRARY = 'confine.so';

interface Part {
  /** The source folder inside `native/`. */
  readonly folder: string;
  /** Returns the arguments for each compiler invocation. `units` lists all C files except the vDSO's. */
  listSteps(units: readonly string[], output: string): string[][];
  isUsable(file: string): boolean;
}

/** An architecture, named as in `process.arch`, and a compiler that targets it. */
export interface Target {
  readonly arch: string;
  readonly compiler: string;
}

/** The path of glibc's dynamic linker on each supported architecture. */
const LINKERS: Readonly<Record<string, string>> = {
  x64: '/lib64/ld-linux-x86-64.so.2',
  arm64: '/lib/ld-linux-aarch64.so.1',
};
/** The supervisor's exit code when it is run without arguments. */
const USAGE_CODE = 2;
/** C23, under the name that Debian's arm64 cross compiler also knows. */
const STANDARD = '-std=gnu2x';
const SUPERVISOR_OPTIONS = ['-O1', '-iquote.', '-D_GNU_SOURCE', '-Wl,-z,now'];
const VDSO_OPTIONS = ['-O2', '-iquote.', '-shared', '-fPIC', '-nostdlib', '-fno-stack-protector', '-s'];
const VDSO_LINKING = '-Wl,-T,vdso/vdso.ld,--hash-style=both,--build-id=none,-soname=linux-vdso.so.1';

const supervisorWith = (options: readonly string[]): Part => ({
  folder: 'supervisor',
  listSteps: (units, output) => [
    [...VDSO_OPTIONS, VDSO_LINKING, '-o', path.join(path.dirname(output), 'vdso.so'), 'vdso/vdso.c'],
    [...SUPERVISOR_OPTIONS, ...options, '-Xassembler', `-I${path.dirname(output)}`, '-o', output, ...units],
  ],
  // Running it through the linker checks for glibc, and works even if packaging dropped the executable bit.
  isUsable: (file) => spawnSync(LINKERS[process.arch]!, [file], { env: {} }).status === USAGE_CODE,
});
const SUPERVISOR = supervisorWith(['-s']);

const CONFINE: Part = {
  folder: 'confine',
  listSteps: (units, output) => [['-O2', '-shared', '-fPIC', '-o', output, ...units, '-ldl']],
  // The library needs a libc that is compatible with the one it was built against.
  isUsable(file) {
    const env = { LD_PRELOAD: `./${path.basename(file)}`, BARKSIM_CONFINE_MODE: 'probe' };
    return spawnSync('/bin/sh', ['-c', ':'], { cwd: path.dirname(file), env, encoding: 'utf8' }).stdout === 'loaded\n';
  },
};

const built = projectMap<Part, Buffer>();

/** Returns the supervisor binary. Throws ScenarioError if there is no prebuilt one and it can't be compiled. */
export function findSupervisor(): Buffer {
  if (process.platform === 'linux' && process.arch in LINKERS) return find(SUPERVISOR);
  const remedy = 'Use a dev container: `npx barksim init --devcontainer` sets one up';
  throw new ScenarioError(`real servers run only on Linux, on x86-64 and arm64. ${remedy}`);
}

/** Compiles the supervisor with extra compiler options, such as sanitizer flags. */
export function compileSupervisor(options: readonly string[]): Buffer {
  return compile(supervisorWith(options), ownTarget());
}

/** Returns the supervisor binary's file name, which includes a hash of its C sources. */
export function nameOfSupervisor(): string {
  return nameOf(SUPERVISOR, process.arch);
}

/** Copies the sandbox library into a directory, because the server's user may not be able to read the original. */
export function copyLibrary(directory: string): void {
  const file = path.join(directory, LIBRARY);
  fs.writeFileSync(file, find(CONFINE));
  fs.chmodSync(file, 0o755);
}

/** Compiles all components into the `built/` folder in a copy of `native/`. Throws ScenarioError on failure. */
export function shipNativeParts(native: string, target: Target = ownTarget()): void {
  fs.mkdirSync(path.join(native, 'built'), { recursive: true });
  for (const part of [SUPERVISOR, CONFINE])
    fs.writeFileSync(path.join(native, 'built', nameOf(part, target.arch)), compile(part, target));
}

function find(part: Part): Buffer {
  if (built.has(part)) return built.get(part)!;
  const name = nameOf(part, process.arch);
  const shipped = inNative('built', name);
  const isShipped = fs.existsSync(shipped) && part.isUsable(shipped);
  built.set(part, isShipped ? fs.readFileSync(shipped) : cached(name, () => compile(part, ownTarget())));
  return built.get(part)!;
}

function ownTarget(): Target {
  return { arch: process.arch, compiler: process.env['CC'] || 'cc' };
}

function inNative(...names: string[]): string {
  return path.join(fileURLToPath(new URL('../../native/', import.meta.url)), ...names);
}

function listSources({ folder }: Part): string[] {
  const names = fs.readdirSync(inNative(folder), { recursive: true, encoding: 'utf8' });
  return names.filter((name) => /\.(?:c|h|ld)$/.test(name)).sort();
}

function nameOf(part: Part, arch: string): string {
  const digest = digestOf(listSources(part).map((name) => fs.readFileSync(inNative(part.folder, name), 'utf8')));
  return `${part.folder}-${arch}-${digest}.bin`;
}

function compile(part: Part, { compiler }: Target): Buffer {
  const units = listSources(part).filter((name) => name.endsWith('.c') && !name.startsWith('vdso/'));
  return withServerDirectory((directory) => {
    const output = path.join(directory, part.folder);
    for (const args of part.listSteps(units, output)) runCompiler(compiler, args, inNative(part.folder));
    return fs.readFileSync(output);
  });
}

function runCompiler(compiler: string, args: readonly string[], cwd: string): void {
  const { error, status, stderr } = spawnSync(compiler, [STANDARD, ...args], { cwd, encoding: 'utf8' });
  if (status === 0) return;
  const problem = error === undefined ? `${compiler} failed:\n${stderr.trim()}\n` : `${compiler} is not installed. `;
  const command = installCommand({ apt: 'gcc libc6-dev', dnf: 'gcc', conda: 'gcc' });
  throw new ScenarioError(
    `barksim must compile a C helper to run real servers, but ${problem}Install a compiler: ${command}`,
  );
}
