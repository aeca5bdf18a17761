/**
 * A process's module customization hooks, and the default steps that end each hook chain. Hooks identify modules by
 * URL, while the loader uses paths.
 *
 * Node.js runs `register` hooks on a separate thread and blocks until they return. Here they share the program's
 * modules and globals. They only apply to `import`, and they run before `registerHooks` hooks, which can't wait for
 * them.
 */
import { fileURLToPath, pathToFileURL } from 'node:url';
import { codedError } from '../errors/argument-errors.ts';
import { conditionsOf, isTypeScript } from './find-module.ts';
import { chainHooks, type HookResult, type Hooks, type Step } from './hook-chain.ts';
import type { ResolvedBy } from './resolve-module.ts';

/** A module that the loader has found. */
export interface Target {
  /** A path, the specifier of a built-in module, or some other URL. */
  readonly file: string;
  /** The URL's query and fragment. Each distinct suffix creates a separate module instance. */
  readonly suffix: string;
  /** The Node.js format chosen by a hook, such as `module` or `builtin`. */
  readonly format?: string | undefined;
  /** Source code supplied by a hook, which replaces the file's contents. */
  readonly source?: string | undefined;
}

/** The loader's default way to resolve and read modules, which the last hook delegates to. */
export interface DefaultSteps {
  resolve(specifier: string, importer: string, by: ResolvedBy, folders?: readonly string[]): Target;
  /** Returns `builtin`, `json`, `addon`, `module` or `commonjs`. */
  formatOf(file: string): string;
  read(file: string): string;
}

/** A snapshot of the hooks. A module's static imports share one, because Node.js loads them all before running any. */
export interface Chain {
  readonly synchronous: readonly Hooks[];
  /** The hooks from `module.register`. Resolves once they are initialized. */
  readonly asynchronous?: Promise<readonly Hooks[]>;
}

export const NO_HOOKS: Chain = { synchronous: [] };

/** Matches URLs that refer to neither a file nor a built-in module. */
export const OTHER_URL = /^(?!file:|node:)[a-z][\w+.-]*:/;
const DATA_URL = /^data:([^;,]*)[^,]*?(;base64)?,(.*)$/s;

export class ModuleHooks {
  chain = NO_HOOKS;
  readonly #defaults: DefaultSteps;
  readonly #loading = new Map<string, Promise<Target>>();

  constructor(defaults: DefaultSteps) {
    this.#defaults = defaults;
  }

  /** Implements `module.registerHooks`. */
  add({ resolve, load }: Hooks): Hooks & { deregister(): void } {
    const deregister = (): void => {
      this.chain = { ...this.chain, synchronous: this.chain.synchronous.filter((each) => each !== hooks) };
    };
    const hooks = { ...(resolve && { resolve }), ...(load && { load }), deregister };
    this.chain = { ...this.chain, synchronous: [...this.chain.synchronous, hooks] };
    return hooks;
  }

  /** Implements `module.register`. Later imports wait for these hooks. */
  addLater(hooks: Promise<Hooks>): void {
    const asynchronous = Promise.all([this.chain.asynchronous ?? [], hooks]).then(([all, added]) => [...all, added]);
    this.chain = { ...this.chain, asynchronous };
  }

  resolveNow(
    specifier: string,
    parentUrl: string | undefined,
    by: ResolvedBy,
    { chain = this.chain, folders }: { chain?: Chain; folders?: readonly string[] | undefined } = {},
  ): Target {
    return toTarget(this.#resolveStep(chain, by, folders)(specifier, contextOf(by, { parentURL: parentUrl })));
  }

  loadNow(target: Target, by: ResolvedBy, chain = this.chain): Target {
    return withLoaded(target, this.#loadStep(chain)(urlOf(target), contextOf(by, { format: target.format })));
  }

  /** Resolves and loads an import. Each module is loaded once. */
  async import(specifier: string, parentUrl: string | undefined, chain: Chain): Promise<Target> {
    const hooks = (await chain.asynchronous) ?? [];
    const resolve = chainHooks('resolve', hooks, this.#resolveStep(chain, 'import'), true);
    const target = toTarget(await resolve(specifier, contextOf('import', { parentURL: parentUrl })));
    const url = urlOf(target);
    const load = async (): Promise<Target> => {
      const step = chainHooks('load', hooks, this.#loadStep(chain), true);
      return withLoaded(target, await step(url, contextOf('import', { format: target.format })));
    };
    if (!this.#loading.has(url)) this.#loading.set(url, load());
    return this.#loading.get(url)!;
  }

  #resolveStep({ synchronous }: Chain, by: ResolvedBy, folders?: readonly string[]): Step {
    const resolve: Step = (specifier, { parentURL = 'file:///' } = {}) => {
      if (OTHER_URL.test(specifier)) return { url: specifier };
      const target = this.#defaults.resolve(specifier, toTarget({ url: String(parentURL) }).file, by, folders);
      return { url: urlOf(target), format: this.#formatOf(target.file) };
    };
    return chainHooks('resolve', synchronous, resolve, false);
  }

  #loadStep({ synchronous }: Chain): Step {
    const load: Step = (url, { format: given } = {}) => {
      if (url.startsWith('data:')) return decodeDataUrl(url);
      if (!/^(?:file|node|barksim):/.test(url))
        throw codedError('ERR_UNSUPPORTED_ESM_URL_SCHEME', `cannot load ${url}: expected a file:, data: or node: URL`);
      const { file } = toTarget({ url });
      const format = given ?? this.#formatOf(file);
      const hasSource = format !== 'builtin' && format !== 'addon';
      return { format, responseURL: url, source: hasSource ? this.#defaults.read(file) : null };
    };
    return chainHooks('load', synchronous, load, false);
  }

  #formatOf(file: string): string {
    return this.#defaults.formatOf(file) + (isTypeScript(file) ? '-typescript' : '');
  }
}

/** Returns a module's URL. The simulation's replacements for packages use the `barksim:` scheme. */
export function urlOf({ file, suffix }: Pick<Target, 'file' | 'suffix'>): string {
  if (file.startsWith('/')) return pathToFileURL(file, { windows: false }).href + suffix;
  return (file.includes(':') ? file : `barksim:${file}`) + suffix;
}

export function toTarget({ url, format }: HookResult): Target {
  const [, name = url, suffix = ''] = /^((?:file|node|barksim):[^?#]*)(.*)$/.exec(url) ?? [];
  const file = name.startsWith('file:') ? fileURLToPath(name, { windows: false }) : name.replace(/^barksim:/, '');
  return { file, suffix, format: format ?? undefined };
}

function contextOf(by: ResolvedBy, details: object): Record<string, unknown> {
  return { conditions: conditionsOf(by), importAttributes: {}, ...details };
}

/**
 * Adds a `load` hook's source and format to `target`. The format becomes `builtin`, `addon`, `module` or `commonjs`.
 */
function withLoaded(target: Target, result: HookResult): Target {
  const format = String(result.format).replace(/-typescript$/, '');
  const given = result.source ?? undefined;
  const source = typeof given === 'object' ? new TextDecoder().decode(given) : given;
  if (format === 'json') {
    const isParsedByName = target.file.endsWith('.json') || source === undefined;
    const code = isParsedByName ? source : `module.exports = JSON.parse(${JSON.stringify(source)});`;
    return { ...target, format: 'commonjs', source: code };
  }
  if (['builtin', 'addon', 'module', 'commonjs'].includes(format)) return { ...target, format, source };
  throw codedError('ERR_UNKNOWN_MODULE_FORMAT', `Unknown module format: ${result.format} for URL ${urlOf(target)}`);
}

function decodeDataUrl(url: string): Omit<HookResult, 'url'> {
  const [, type = '', base64, data = ''] = DATA_URL.exec(url) ?? [];
  const source = Buffer.from(decodeURIComponent(data), base64 === undefined ? 'utf8' : 'base64');
  return {
    format: /^(?:text|application)\/javascript$/.test(type) ? 'module' : type.replace('application/', ''),
    source,
  };
}
