/**
 * `fetch`, `WebSocket`, `EventSource` and related classes. As in Node.js, they come from a private copy of undici. Each
 * process evaluates that copy on first use, on top of its simulated modules.
 *
 * The copy isn't one of the program's modules, so hooks, patches and `require.cache` don't see it. It shares the global
 * dispatcher with the project's own undici through a registered symbol.
 */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { finished } from 'node:stream';
import vm from 'node:vm';
import { outsideOfGuests } from '../guest/current-guest.ts';
import type { Guest } from '../guest/guest.ts';
import { memoize } from '../memoize.ts';

/** The global classes that come from undici. Node.js only has `EventSource` with a flag. */
export const UNDICI_CLASSES =
  'CloseEvent ErrorEvent EventSource FormData Headers MessageEvent Request Response WebSocket'
    .split(' ')
    .filter((name) => name in globalThis);

interface Undici {
  readonly fetch: typeof fetch;
  readonly [name: string]: unknown;
}

/** The undici entry point that Node.js also uses for its built-in `fetch`. */
const ENTRY = 'undici/index-fetch.js';

/** Replaces `WeakRef`. Otherwise the garbage collector would decide whether an abort still reaches a response. */
class StrongRef<Target> {
  readonly #target: Target;

  constructor(target: Target) {
    this.#target = target;
  }

  deref(): Target {
    return this.#target;
  }
}

const { Instance, Module } = WebAssembly;
const parsers: { readonly bytes: Buffer; readonly module: WebAssembly.Module }[] = [];

/** Compiles the HTTP parser once for all processes. Each process creates its own instance. */
function compileParser(bytes: Buffer): WebAssembly.Module {
  let parser = parsers.find((each) => each.bytes.equals(bytes));
  if (parser === undefined) parsers.push((parser = { bytes, module: new Module(bytes as BufferSource) }));
  return parser.module;
}

/** Variables that shadow globals inside undici. */
const VARIABLES = {
  // Makes the user agent `node`.
  __UNDICI_IS_NODE__: true,
  WeakRef: StrongRef,
  WebAssembly: { Instance, Module: compileParser },
};

interface CompiledFile {
  readonly evaluate: Function;
  /** Compiles a file that this one requires. */
  readonly resolve: (specifier: string) => CompiledFile;
}

let entryFile: string | undefined;

/** Compiles one of undici's source files, and caches the result across runs. */
const compile: (file: string) => CompiledFile = memoize((file) => {
  const name = path.relative(path.dirname(entryFile!), file).replaceAll(path.sep, '/');
  const parameters = ['exports', 'require', 'module', ...Object.keys(VARIABLES)];
  // This name makes undici look like part of Node.js in stack traces, wherever it's installed.
  const filename = `node:undici/${name}`;
  return {
    evaluate: vm.compileFunction(fs.readFileSync(file, 'utf8'), parameters, { filename }),
    resolve: memoize((specifier) => outsideOfGuests(() => compile(createRequire(file).resolve(specifier)))),
  };
});

const undiciOf = memoize(({ getBuiltin }: Guest): Undici => {
  const modules = new Map<CompiledFile, { exports: unknown }>();
  const load = (file: CompiledFile): any => {
    if (modules.has(file)) return modules.get(file)!.exports;
    const require = (specifier: string): unknown =>
      specifier.startsWith('.') ? load(file.resolve(specifier)) : getBuiltin(specifier.replace(/^node:/, ''));
    const module = { exports: {} };
    modules.set(file, module);
    file.evaluate.call(module.exports, module.exports, require, module, ...Object.values(VARIABLES));
    return module.exports;
  };
  entryFile ??= outsideOfGuests(() => createRequire(import.meta.url).resolve(ENTRY));
  return load(outsideOfGuests(() => compile(entryFile!)));
}, new WeakMap());

/** Defines the named classes on `target` as getters that load undici on first access. */
export function defineUndiciClasses(target: object, names: readonly string[], guest: Guest): void {
  for (const name of names) {
    const get = (): unknown => undiciOf(guest)[name];
    Object.defineProperty(target, name, { get, configurable: true, enumerable: true });
  }
}

/** Returns a `fetch` that also adds each request to the trace, along with the source line that sent it. */
export function createFetch(guest: Guest): typeof fetch {
  return function fetch(input, init = undefined) {
    const undici = undiciOf(guest);
    const request = input instanceof (undici['Request'] as typeof Request) ? input : undefined;
    const url = request?.url ?? (typeof input === 'string' || input instanceof URL ? String(input) : '');
    const method = init?.method ?? request?.method ?? 'GET';
    const isHttp = /^https?:/i.test(url) && typeof method === 'string';
    if (isHttp) guest.print(`sends ${method.toUpperCase()} ${url}`, true);
    const listener = isHttp ? guest.listener.onFetch?.(method.toUpperCase(), url) : undefined;
    const { onFetchError } = guest.listener;
    const sent = undici.fetch(input, init);
    if (isHttp) guest.listener.onFetchSent?.(sent, url, init?.signal ?? request?.signal);
    return sent.then(
      (response) => {
        if (onFetchError !== undefined && response.body !== null)
          finished(response.body as never, (error) => error && onFetchError(error));
        return response;
      },
      (error: unknown) => {
        listener?.onError(error);
        onFetchError?.(error);
        // Recapture the stack here, where it includes the code that is awaiting the response.
        if (error instanceof Error) Error.captureStackTrace(error);
        throw error;
      },
    );
  };
}
