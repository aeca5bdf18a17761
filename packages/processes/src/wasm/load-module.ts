/** Compiles a WebAssembly module and validates its imports and exports. */
import fs from 'node:fs';
import { ContractError } from '@barksim/sim-core';
import { threadJumps } from './jump-threading.ts';
import { WASI } from './wasi.ts';

const EXPORTS = [
  ['memory', 'memory'],
  ['inbox', 'function'],
  ['step', 'function'],
] as const;

/** Compiled modules, cached by path because a scenario might load its module once per run. */
const modules = new Map<string, { readonly changedMillis: number; readonly module: WebAssembly.Module }>();

/** Loads a module from an absolute path. Throws ContractError if it doesn't implement the required interface. */
export function loadModule(file: string): WebAssembly.Module {
  const changedMillis = fs.statSync(file).mtimeMs;
  if (modules.get(file)?.changedMillis !== changedMillis) {
    const module = compile(file);
    checkExports(module, file);
    checkImports(module, file);
    checkGoHost(module, file);
    modules.set(file, { changedMillis, module });
  }
  return modules.get(file)!.module;
}

function compile(file: string): WebAssembly.Module {
  try {
    const bytes = fs.readFileSync(file);
    const module = new WebAssembly.Module(bytes);
    if (!isFromGo(module)) return module;
    threadJumps(bytes, module);
    return new WebAssembly.Module(bytes);
  } catch (error) {
    throw new ContractError(
      `cannot compile ${file}: expected a binary WebAssembly module; ${(error as Error).message}`,
    );
  }
}

function checkExports(module: WebAssembly.Module, file: string): void {
  const exported = WebAssembly.Module.exports(module);
  if (exported.some(({ name }) => name === '_start')) {
    throw new ContractError(
      `${file} was built as an executable (it exports _start): expected a library. ` +
        'Build it with -buildmode=c-shared in Go, or as a cdylib in Rust',
    );
  }
  for (const [name, kind] of EXPORTS) {
    if (!exported.some((each) => each.name === name && each.kind === kind))
      throw new ContractError(`${file} does not export the ${kind} '${name}': expected memory, inbox(size) and step()`);
  }
}

/** Rejects unknown imports. All WASI functions are allowed, because runtimes import many that they never call. */
function checkImports(module: WebAssembly.Module, file: string): void {
  for (const { module: from, name, kind } of WebAssembly.Module.imports(module)) {
    if (kind === 'function' && (from === WASI || (from === 'barksim' && name === 'emit'))) continue;
    throw new ContractError(
      `${file} imports the unknown ${kind} ${from}.${name}: expected only barksim.emit and ${WASI} functions`,
    );
  }
}

/** Whether the module uses barksim's Go package. */
export function runsGoroutines(module: WebAssembly.Module): boolean {
  return WebAssembly.Module.exports(module).some(({ name }) => name === 'runs_goroutines');
}

/** Whether the module asks to boot from an image. See `instances.ts`. */
export function allowsImages(module: WebAssembly.Module): boolean {
  return WebAssembly.Module.exports(module).some(({ name }) => name === 'break_address');
}

function isFromGo(module: WebAssembly.Module): boolean {
  const producers = WebAssembly.Module.customSections(module, 'producers');
  return producers.some((section) => Buffer.from(section).includes('Go cmd/compile'));
}

/** Without barksim's Go package, a module's goroutines and timers would silently never run. */
function checkGoHost(module: WebAssembly.Module, file: string): void {
  if (!isFromGo(module) || runsGoroutines(module)) return;
  throw new ContractError(
    `${file} is a Go module that doesn't use barksim's Go package, so its goroutines would never run: ` +
      'import the package in node_modules/barksim/bundle/go, and call barksim.Run from an init function',
  );
}
