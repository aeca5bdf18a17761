/** The modules of one life of a process. */
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { outsideOfGuests } from '../guest/current-guest.ts';
import type { Guest } from '../guest/guest.ts';
import { notSimulated } from '../guest/not-simulated.ts';
import type { BuiltinModules } from '../modules/builtin-modules.ts';
import { toSimulatedPath } from '../modules/fs/paths.ts';
import { compileModule, type ModuleFunction } from './compile-module.ts';
import { resolveModule, type ModuleFormat, type ResolvedModule } from './resolve-module.ts';

type Namespace = object;

interface CommonJsModule {
  exports: any;
  readonly id: string;
  readonly filename: string;
  loaded: boolean;
  readonly children: unknown[];
  readonly paths: string[];
  require: Require | undefined;
}

interface EsModule {
  readonly namespace: Namespace;
  /** Resolves once the module and its imports have been evaluated. */
  evaluation: Promise<unknown>;
  /** The import that its evaluation waits for. */
  awaited: EsModule | undefined;
}

export interface Require {
  (specifier: string): any;
  resolve(specifier: string): string;
  main: CommonJsModule | undefined;
  readonly cache: Record<string, unknown>;
}

export class ModuleLoader {
  readonly #guest: Guest;
  readonly #builtins: BuiltinModules;
  readonly #commonJsModules = new Map<string, CommonJsModule>();
  readonly #esModules = new Map<string, EsModule>();
  readonly #namespaces = new Map<unknown, Namespace>();
  #main: CommonJsModule | undefined = undefined;
  #mainFile: string | undefined = undefined;

  constructor(guest: Guest, builtins: BuiltinModules) {
    this.#guest = guest;
    this.#builtins = builtins;
  }

  /** Runs the program file. */
  runMain(file: string): void {
    const resolved = resolveModule(file, file, 'import');
    this.#mainFile = resolved.file;
    const { onLoaded } = this.#guest.options;
    if (resolved.format === 'commonjs') {
      const exports = this.#requireFile(resolved);
      onLoaded?.(exports, this.#guest);
      return;
    }
    this.#guest.isLoading = true;
    this.#importFile(resolved, undefined).then(
      (exports) => {
        this.#guest.isLoading = false;
        onLoaded?.(exports, this.#guest);
      },
      (error: unknown) => this.#guest.fail(error, 'uncaughtException'),
    );
  }

  /** Returns the `require` of a module. */
  createRequire(file: string): Require {
    const require = (specifier: string): unknown => {
      const builtin = this.#builtins.nameOf(specifier);
      if (builtin !== undefined) return this.#builtins.get(builtin);
      return this.#requireFile(resolveModule(specifier, file, 'require'));
    };
    return Object.assign(require, {
      resolve: (specifier: string) =>
        this.#builtins.nameOf(specifier) === undefined
          ? toSimulatedPath(resolveModule(specifier, file, 'require').file)
          : specifier,
      main: this.#main,
      cache: {},
    });
  }

  #requireFile({ file, format }: ResolvedModule): unknown {
    const known = this.#commonJsModules.get(file);
    if (known !== undefined) return known.exports;
    if (format === 'module') return this.#requireEsModule(file);
    if (file.endsWith('.node'))
      notSimulated(`the native addon ${file}`, 'use a package in JavaScript or WebAssembly')();
    const filename = toSimulatedPath(file);
    const module: CommonJsModule = {
      exports: {},
      id: filename,
      filename,
      loaded: false,
      children: [],
      paths: [],
      require: undefined,
    };
    this.#commonJsModules.set(file, module);
    if (format === 'json') {
      module.exports = JSON.parse(outsideOfGuests(() => fs.readFileSync(file, 'utf8')));
      return module.exports;
    }
    if (file === this.#mainFile) this.#main = module;
    module.require = this.createRequire(file);
    try {
      this.#compile(file, format).call(
        module.exports,
        module.exports,
        module.require,
        module,
        filename,
        path.posix.dirname(filename),
        (specifier: string) => this.#import(specifier, file, undefined),
      );
    } catch (error) {
      this.#commonJsModules.delete(file);
      throw error;
    }
    module.loaded = true;
    return module.exports;
  }

  /** Evaluates an ES module at once, as `require` does since Node.js 22. */
  #requireEsModule(file: string): Namespace {
    const known = this.#esModules.get(file);
    if (known !== undefined) return known.namespace;
    const module: EsModule = { namespace: createNamespace(), evaluation: Promise.resolve(), awaited: undefined };
    this.#esModules.set(file, module);
    this.#start(module, file, true, (specifier) => {
      const builtin = this.#builtins.nameOf(specifier);
      if (builtin !== undefined) return this.#namespaceOf(this.#builtins.get(builtin));
      const resolved = resolveModule(specifier, file, 'import');
      return resolved.format === 'module'
        ? this.#requireEsModule(resolved.file)
        : this.#namespaceOf(this.#requireFile(resolved));
    });
    return module.namespace;
  }

  /** `importer` is undefined for `import()`, which its module does not wait for. */
  async #import(specifier: string, file: string, importer: EsModule | undefined): Promise<Namespace> {
    const builtin = this.#builtins.nameOf(specifier);
    if (builtin !== undefined) return this.#namespaceOf(this.#builtins.get(builtin));
    return this.#importFile(resolveModule(specifier, file, 'import'), importer);
  }

  async #importFile(resolved: ResolvedModule, importer: EsModule | undefined): Promise<Namespace> {
    if (resolved.format !== 'module') return this.#namespaceOf(this.#requireFile(resolved));
    const known = this.#esModules.get(resolved.file);
    const module = known ?? { namespace: createNamespace(), evaluation: Promise.resolve(), awaited: undefined };
    if (importer !== undefined) {
      if (isWaitingFor(module, importer)) return module.namespace;
      // Before the evaluation, so that it notices cycles.
      importer.awaited = module;
    }
    if (known === undefined) {
      this.#esModules.set(resolved.file, module);
      module.evaluation = this.#evaluate(module, resolved);
    }
    await module.evaluation;
    if (importer !== undefined) importer.awaited = undefined;
    return module.namespace;
  }

  async #evaluate(module: EsModule, { file }: ResolvedModule): Promise<void> {
    await this.#start(module, file, false, (specifier) => this.#import(specifier, file, module));
  }

  /** Calls the function of an ES module, which returns a promise unless the module is required. */
  #start(
    { namespace }: EsModule,
    file: string,
    isRequired: boolean,
    importStatically: (specifier: string) => unknown,
  ): unknown {
    return this.#compile(file, 'module', isRequired)(
      namespace,
      importStatically,
      (specifier: string) => this.#import(specifier, file, undefined),
      (other: Namespace) => exportAll(namespace, other),
      {
        url: pathToFileURL(file).href,
        filename: toSimulatedPath(file),
        dirname: toSimulatedPath(path.dirname(file)),
        main: file === this.#mainFile,
        resolve: (specifier: string) => pathToFileURL(resolveModule(specifier, file, 'import').file).href,
      },
    );
  }

  #compile(file: string, format: ModuleFormat, isRequired = false): ModuleFunction {
    const { options, probe, changes } = this.#guest;
    const { instantiate, named, checks } = compileModule(file, format, {
      isRequired,
      replace: options.replacements?.[file],
    });
    for (const name of checks) probe.declareCheck(name);
    changes.startModule(named);
    return instantiate();
  }

  /** Returns what ES modules see of a CommonJS module. Reads its exports lazily, since some of them are getters. */
  #namespaceOf(exports: unknown): Namespace {
    let namespace = this.#namespaces.get(exports);
    if (namespace !== undefined) return namespace;
    const isObject = (typeof exports === 'object' && exports !== null) || typeof exports === 'function';
    namespace = Object.create(isObject ? exports : null, {
      default: { value: exports, enumerable: true },
    }) as Namespace;
    this.#namespaces.set(exports, namespace);
    return namespace;
  }
}

function createNamespace(): Namespace {
  return Object.create(null, { [Symbol.toStringTag]: { value: 'Module' } }) as Namespace;
}

/** Whether the evaluation of `module` waits for `importer`. Then the imports form a cycle. */
function isWaitingFor(module: EsModule, importer: EsModule): boolean {
  for (let each: EsModule | undefined = module; each !== undefined; each = each.awaited) {
    if (each === importer) return true;
  }
  return false;
}

/** `export * from`: passes on everything except the default export and names that the module exports itself. */
function exportAll(namespace: Namespace, other: Namespace): void {
  for (const name in other) {
    if (name === 'default' || name in namespace) continue;
    Object.defineProperty(namespace, name, {
      enumerable: true,
      configurable: true,
      get: () => (other as Record<string, unknown>)[name],
    });
  }
}
