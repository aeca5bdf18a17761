/** Loads a process's modules. All paths here are simulated paths. */
import fs from 'node:fs';
import path from 'node:path/posix';
import { parseEnv } from 'node:util';
import { loadAddon } from '../addons/addons.ts';
import { createCommonJs, type CommonJs, type CommonJsModule, type Require } from '../bindings/module-class.ts';
import { builtinName } from '../confinement/modules.ts';
import type { Guest } from '../guest/guest.ts';
import { parseNodeOptions, splitNodeOptions } from '../guest/node-options.ts';
import type { BuiltinModules } from '../modules/builtin-modules.ts';
import { followBuildMap } from './built-sources.ts';
import { compileModule, type ModuleFormat, type ModuleFunction } from './compile-module.ts';
import { createFunctionConstructor } from './evaluated-imports.ts';
import { Evaluation } from './evaluation.ts';
import { isTypeScript } from './find-module.ts';
import type { Hooks } from './hook-chain.ts';
import { ModuleFiles } from './module-files.ts';
import { ModuleHooks, NO_HOOKS, OTHER_URL, toTarget, urlOf, type Chain, type Target } from './module-hooks.ts';
import { createNamespace, Namespaces, toTypeScriptImport, type Namespace } from './namespaces.ts';
import type { ResolvedBy } from './resolve-module.ts';

interface EsModule extends Target {
  /** The hooks that apply to this module's static imports. */
  readonly chain: Chain;
  readonly namespace: Namespace;
  /** Tracks async evaluation. Undefined if the module was loaded with `require`. */
  evaluation?: Evaluation;
  /** The import that this module is currently waiting for. */
  awaited?: EsModule | undefined;
}

interface Import {
  readonly specifier: string;
  readonly importer: Target;
  /** The imported names, or undefined if the whole namespace is imported. */
  readonly names?: readonly string[] | undefined;
  /** The module that is waiting for this import. Undefined for a dynamic `import()`. */
  readonly waiting?: EsModule;
}

const WITH_SUFFIX = /^((?:\.\.?\/|file:)[^?#]*)(.*)$/;

/** For estimating a run's CPU cost, loading a module counts as this many events, plus more for a long source. */
const EVENTS_PER_MODULE = 1;
const CHARACTERS_PER_EVENT = 20_000;

/** A placeholder importer for the entry file. */
const NO_IMPORTER: Target = { file: '/', suffix: '' };

export class ModuleLoader {
  readonly commonJs: CommonJs;
  readonly #guest: Guest;
  readonly #builtins: BuiltinModules;
  readonly #files: ModuleFiles;
  readonly #hooks: ModuleHooks;
  /**
   * The results of `load` hooks, keyed by file. They're kept here because the CommonJS loader only passes file names
   * around.
   */
  readonly #hooked = new Map<string, Target>();
  readonly #esModules = new Map<string, EsModule>();
  readonly #namespaces = new Namespaces();
  readonly #mainFile: string;

  constructor(guest: Guest, builtins: BuiltinModules) {
    this.#guest = guest;
    this.#builtins = builtins;
    this.#files = new ModuleFiles(guest);
    this.#mainFile = this.#files.findMain();
    this.#hooks = new ModuleHooks({
      resolve: (...args) => this.#resolveWithoutHooks(...args),
      formatOf: (file) => this.#formatOf(file),
      read: (file) => this.#files.read(file),
    });
    this.commonJs = createCommonJs({
      process: guest.process,
      resolve: (specifier, importer, folders) => this.#resolveRequired(specifier, importer, folders),
      isBuiltin: (specifier) => builtins.nameOf(specifier) !== undefined,
      getBuiltin: (specifier) => builtins.get(builtins.nameOf(specifier)!),
      read: (file) => this.#readRequired(file),
      register: (specifier, parentUrl, data) => this.#register(specifier, parentUrl, data),
      registerHooks: (hooks) => this.#hooks.add(hooks),
      loadAddon: (file) => loadAddon(guest, file),
      rereadNodePath: () => this.#files.rereadNodePath(),
      evaluate: (module, source, file, require) => {
        const evaluate = (): unknown => this.#evaluateRequired(module, source, file, require);
        return guest.topLevelCalls.run(file === this.#mainFile, evaluate);
      },
    });
  }

  /** Runs the `--require` and `--import` modules, then the entry file. */
  runMain(): void {
    const guest = this.#guest;
    const { nodeOptions = [] } = guest.options;
    this.#loadEnvFiles(nodeOptions);
    const words = [...splitNodeOptions(guest.process.env['NODE_OPTIONS']), ...nodeOptions];
    this.#files.useLoaderIn(words);
    const { requires, loaders, imports } = parseNodeOptions(words);
    const importer = { file: path.join(guest.workingDirectory, 'noop.js'), suffix: '' };
    for (const specifier of requires) this.commonJs.createRequire(importer.file)(specifier);
    for (const specifier of loaders) this.#register(specifier, urlOf(importer), undefined);
    const main = this.#mainFile;
    const isEsModule = this.#formatOf(main) === 'module';
    if (!isEsModule && imports.length === 0) {
      this.commonJs.load(main, null, true);
      guest.listener.onLoaded?.();
      return;
    }
    const load = async (): Promise<unknown> => {
      for (const specifier of imports) await this.#import({ specifier, importer });
      return isEsModule
        ? this.#import({ specifier: main, importer: NO_IMPORTER })
        : this.commonJs.load(main, null, true);
    };
    guest.isLoading = true;
    load().then(
      () => {
        guest.isLoading = false;
        guest.listener.onLoaded?.();
      },
      (error: unknown) => guest.fail(error, 'uncaughtException'),
    );
  }

  /** Loads each `--env-file`. Later files override earlier ones, and the environment overrides them all. */
  #loadEnvFiles(nodeOptions: readonly string[]): void {
    const variables: Record<string, string> = {};
    for (const { file, isOptional } of parseNodeOptions(nodeOptions).envFiles)
      if (!isOptional || fs.existsSync(file)) Object.assign(variables, parseEnv(fs.readFileSync(file, 'utf8')));
    for (const [name, value] of Object.entries(variables)) this.#guest.process.env[name] ??= value;
  }

  /** Implements `module.register`. Errors surface as unhandled rejections, because loading is asynchronous. */
  #register(specifier: string, parentUrl: string, data: unknown): void {
    const load = async (): Promise<Hooks> => {
      const hooks = await this.#import({ specifier, importer: toTarget({ url: parentUrl }) });
      await (hooks['initialize'] as ((data: unknown) => unknown) | undefined)?.(data);
      return hooks;
    };
    this.#hooks.addLater(load());
  }

  #resolveWithoutHooks(specifier: string, importer: string, by: ResolvedBy, folders?: readonly string[]): Target {
    const [, name = specifier, suffix = ''] = (by === 'import' && WITH_SUFFIX.exec(specifier)) || [];
    const substitute = this.#files.findSubstitute(name, importer);
    if (substitute !== undefined) return { file: substitute, suffix };
    const builtin = this.#builtins.nameOf(name);
    if (builtin === undefined) return { file: this.#files.resolve(name, importer, by, folders), suffix };
    return { file: builtin === builtinName(name) ? `node:${builtin}` : name, suffix };
  }

  /** Returns the file's format, using Node's format names. */
  #formatOf(file: string): string {
    if (this.#builtins.nameOf(file) !== undefined) return 'builtin';
    if (/\.(?:json|node)$/.test(file)) return file.endsWith('.json') ? 'json' : 'addon';
    return this.#files.formatOf(file, this.#files.read(file));
  }

  // CommonJS.

  /** Resolves a `require` call to a file, or to the specifier itself for a built-in module. */
  #resolveRequired(specifier: string, importer: string, folders?: readonly string[]): string {
    if (this.#hooked.has(specifier)) return specifier;
    const { file } =
      this.#hooks.chain.synchronous.length === 0
        ? this.#resolveWithoutHooks(specifier, importer, 'require', folders)
        : this.#hooks.resolveNow(specifier, urlOf({ file: importer, suffix: '' }), 'require', { folders });
    return file === `node:${specifier}` ? specifier : file;
  }

  #readRequired(file: string): string {
    if (this.#hooks.chain.synchronous.length > 0 && !this.#hooked.has(file))
      this.#hooked.set(file, this.#hooks.loadNow({ file, suffix: '' }, 'require'));
    return this.#hooked.get(file)?.source ?? this.#files.read(file);
  }

  #evaluateRequired(module: CommonJsModule, source: string, file: string, require: Require): unknown {
    const target = { file, suffix: '', source };
    const format = this.#hooked.get(file)?.format ?? this.#files.formatOf(file, source);
    this.#hooked.delete(file);
    if (format === 'module') {
      module.exports = this.#namespaces.toRequired(this.#requireEsModule(target));
      return undefined;
    }
    const { exports } = module;
    return this.#compile(target, 'commonjs').run.call(
      exports,
      exports,
      require,
      module,
      file,
      path.dirname(file),
      // These arguments support `import` and `export` in TypeScript.
      exports,
      (specifier: string) => toTypeScriptImport(require(specifier)),
      (other: Namespace) => this.#namespaces.exportAll(exports, other),
    );
  }

  /** Evaluates an ES module synchronously, as Node's `require` does. */
  #requireEsModule(target: Target): Namespace {
    const known = this.#esModules.get(idOf(target));
    if (known !== undefined) return known.namespace;
    const module = this.#addEsModule(target, this.#hooks.chain);
    try {
      this.#call(module, this.#compile(module, 'module', true).run, (request) => {
        const imported = this.#findNow(request, module.chain);
        if (!this.#isEsModule(imported)) return this.#importCommonJs(imported, request);
        return this.#link(this.#requireEsModule(imported), imported, request);
      });
    } catch (error) {
      this.#esModules.delete(idOf(target));
      throw error;
    }
    return module.namespace;
  }

  // ES modules.

  /** Resolves and loads an import using only the synchronous hooks. */
  #findNow({ specifier, importer }: Import, chain: Chain): Target {
    if (!needsHooks(specifier, chain)) return this.#resolveWithoutHooks(specifier, importer.file, 'import');
    const target = this.#hooks.resolveNow(specifier, urlOf(importer), 'import', { chain });
    return this.#esModules.get(idOf(target)) ?? this.#hooks.loadNow(target, 'import', chain);
  }

  #isEsModule(target: Target): boolean {
    return this.#esModules.has(idOf(target)) || (target.format ?? this.#formatOf(target.file)) === 'module';
  }

  async #import(request: Import): Promise<Namespace> {
    const { specifier, importer, waiting } = request;
    const { chain } = waiting ?? this.#hooks;
    const target = needsHooks(specifier, chain)
      ? await this.#hooks.import(specifier, importer === NO_IMPORTER ? undefined : urlOf(importer), chain)
      : this.#resolveWithoutHooks(specifier, importer.file, 'import');
    if (!this.#isEsModule(target)) return this.#importCommonJs(target, request);
    const known = this.#esModules.get(idOf(target));
    const module = known ?? this.#addEsModule(target, chain);
    if (waiting !== undefined) {
      if (isWaitingFor(module, waiting)) return module.namespace;
      // Set this before evaluating the module, so that cycles are detected.
      waiting.awaited = module;
    }
    if (known === undefined) this.#evaluate(module);
    const { evaluation } = module;
    await evaluation?.started;
    if (waiting === undefined) await evaluation?.finished;
    else waiting.awaited = undefined;
    if (evaluation !== undefined) waiting?.evaluation?.dependOn(evaluation);
    return this.#link(module.namespace, module, request);
  }

  #importCommonJs(target: Target, request: Import): Namespace {
    const { file } = target;
    const builtin = this.#builtins.nameOf(file);
    if (target.format === 'commonjs' && this.commonJs.findCached(file) === undefined) this.#hooked.set(file, target);
    const exports: any =
      builtin === undefined ? this.commonJs.load(file, undefined, false) : this.#builtins.get(builtin);
    // A TypeScript file's format might be a guess, so its default export must be the same in either format.
    const hasOwnDefault = /\.tsx?$/.test(file) && exports?.['__esModule'] === true;
    const namespace = this.#namespaces.ofCommonJs(exports, hasOwnDefault ? exports.default : exports);
    return file.endsWith('.json') ? namespace : this.#link(namespace, target, request);
  }

  /** Returns the namespace for an import. Throws SyntaxError if an imported name is missing. */
  #link(namespace: Namespace, target: Target, { specifier, importer, names }: Import): Namespace {
    if (names === undefined) return this.#namespaces.list(namespace);
    // Compiled TypeScript can still import type names.
    if (isTypeScript(importer.file)) return namespace;
    const missing = names.find((name) => !(name in namespace) && !this.#mayExportLater(target, name));
    if (missing === undefined) return namespace;
    throw new SyntaxError(`The requested module '${specifier}' does not provide an export named '${missing}'`);
  }

  /** Whether `name` might be exported later. Node.js detects exports statically, before they have values. */
  #mayExportLater(target: Target, name: string): boolean {
    const { file } = target;
    const isEsModule = this.#esModules.has(idOf(target));
    if (!isEsModule && this.#builtins.nameOf(file) !== undefined) return this.#builtins.mayHave(file, name);
    const source = this.#sourceOf(target);
    if (isEsModule) return name !== 'default' && /\bexport\s*\*\s*from\b/.test(source);
    const modules = new Set([this.commonJs.findCached(file)]);
    for (const module of modules) for (const child of module?.children ?? []) modules.add(child);
    const files = [...modules].flatMap((module) => module?.filename ?? []);
    return source.includes(name) || files.some((each) => each.startsWith('/') && this.#files.read(each).includes(name));
  }

  #sourceOf({ file, source }: Target): string {
    return source ?? this.#files.read(file);
  }

  #addEsModule(target: Target, chain: Chain): EsModule {
    const module = { ...target, chain, namespace: createNamespace() };
    this.#esModules.set(idOf(target), module);
    return module;
  }

  /** Starts evaluating a module. Throws if it can't be compiled, in which case a later import tries again. */
  #evaluate(module: EsModule): void {
    this.#esModules.delete(idOf(module));
    const { run, importCount } = this.#compile(module, 'module');
    this.#esModules.set(idOf(module), module);
    const evaluation = (module.evaluation = new Evaluation());
    const isMain = idOf(module) === this.#mainFile;
    const { topLevelCalls } = this.#guest;
    const importStatically = (request: Import): Promise<Namespace> =>
      topLevelCalls.run(false, () => evaluation.track(this.#import({ ...request, waiting: module })));
    evaluation.run(importCount, () => topLevelCalls.run(isMain, () => this.#call(module, run, importStatically)));
    if (isMain) topLevelCalls.followUntil(evaluation.finished);
  }

  /** Calls an ES module's compiled function. It returns a promise unless the module was loaded with `require`. */
  #call(module: EsModule, run: ModuleFunction, importStatically: (request: Import) => unknown): unknown {
    const { file, namespace } = module;
    const meta = Object.assign(Object.create(null), {
      ...(file.startsWith('/') && { dirname: path.dirname(file), filename: file }),
      main: idOf(module) === this.#mainFile,
      resolve: (specifier: string) => this.#resolveUrl(specifier, module),
      url: urlOf(module),
    });
    return run(
      namespace,
      (specifier: string, details?: { readonly importedNames?: readonly string[] }) =>
        importStatically({ specifier, importer: module, names: details?.importedNames }),
      (other: Namespace) => this.#namespaces.exportAll(namespace, other),
      meta,
    );
  }

  /** Implements `import.meta.resolve`. A path resolves even if the file doesn't exist. */
  #resolveUrl(specifier: string, importer: Target): string {
    if (/^(?:\.{0,2}\/|[a-z]+:)/.test(specifier)) return new URL(specifier, urlOf(importer)).href;
    return urlOf(this.#hooks.resolveNow(specifier, urlOf(importer), 'import'));
  }

  #compile(target: Target, format: ModuleFormat, isRequired = false): { run: ModuleFunction; importCount: number } {
    const { options, probe, changes, project } = this.#guest;
    const real = target.file.startsWith('/') ? project.toHost(target.file) : target.file;
    const source = this.#sourceOf(target);
    const hasOwnLoader = this.#hooks.chain !== NO_HOOKS || this.commonJs.handlesExtension(target.file);
    if (!hasOwnLoader) this.#files.checkModuleSyntax(target.file, source);
    // Tracing libraries load a wrapper alongside the original file, using the same path plus a query string.
    const isOtherText = target.suffix !== '' && target.source !== undefined && !isTypeScript(real);
    const name = isOtherText ? real + target.suffix : real;
    const { instantiate, named, checks, importCount } = withPathInErrors(real, target.file, () =>
      compileModule(name, source, format, {
        isRequired,
        isTranspiled: this.#files.isTranspiled(target.file, source),
        omitsMetadata: this.#files.omitsMetadata,
        replace: options.replacements?.[real],
      }),
    );
    followBuildMap(real);
    probe.countWork(EVENTS_PER_MODULE + source.length / CHARACTERS_PER_EVENT);
    for (const name of checks) probe.declareCheck(name);
    changes.startModule(named);
    const importDynamically = (specifier: unknown): Promise<Namespace> =>
      this.#import({ specifier: String(specifier), importer: target });
    return { run: instantiate(importDynamically, createFunctionConstructor(importDynamically)), importCount };
  }
}

/** Calls `compile`. Its errors name the file by its simulated path, because the program can catch them. */
function withPathInErrors<Result>(real: string, simulated: string, compile: () => Result): Result {
  try {
    return compile();
  } catch (error) {
    if (error instanceof Error)
      for (const key of ['stack', 'message'] as const)
        error[key] = String(error[key]).replaceAll(real, () => simulated);
    throw error;
  }
}

function idOf({ file, suffix }: Target): string {
  return file + suffix;
}

/** Whether an import must go through the hook chain, which also handles URL schemes other than file and node. */
function needsHooks(specifier: string, chain: Chain): boolean {
  return chain !== NO_HOOKS || OTHER_URL.test(specifier);
}

/** Whether `module` is directly or indirectly waiting for `importer`, which means that the imports form a cycle. */
function isWaitingFor(module: EsModule, importer: EsModule): boolean {
  for (let each: EsModule | undefined = module; each !== undefined; each = each.awaited) {
    if (each === importer) return true;
  }
  return false;
}
