/** The modules of one life of a process. All paths are those inside the simulation. */
import fs from 'node:fs';
import { isBuiltin } from 'node:module';
import path from 'node:path/posix';
import { pathToFileURL } from 'node:url';
import { parseEnv } from 'node:util';
import type { Guest } from '../guest/guest.ts';
import type { BuiltinModules } from '../modules/builtin-modules.ts';
import { loadAddon } from '../native/addons.ts';
import { createCommonJs, type CommonJs, type CommonJsModule, type Require } from '../node-internals/module-class.ts';
import { compileModule, type ModuleFormat, type ModuleFunction } from './compile-module.ts';
import { createFunctionConstructor } from './evaluated-imports.ts';
import { isTypeScript } from './find-module.ts';
import { ModuleFiles } from './module-files.ts';
import { formatOf } from './module-format.ts';
import { createNamespace, Namespaces, toTypeScriptImport, type Namespace } from './namespaces.ts';
import { parseNodeOptions, splitNodeOptions } from './node-options.ts';
import type { ResolvedBy } from './resolve-module.ts';

interface EsModule {
  readonly file: string;
  /** The query and fragment of its URL. Each one gives another instance of the file. */
  readonly suffix: string;
  readonly namespace: Namespace;
  /** Resolves once the module and its imports have been evaluated. */
  evaluation: Promise<unknown>;
  /** The import that its evaluation waits for. */
  awaited: EsModule | undefined;
}

/** An import in the file `importer`. */
interface Import {
  readonly specifier: string;
  readonly importer: string;
  /** Undefined if the importer gets the whole namespace. */
  readonly names?: readonly string[] | undefined;
  /** Undefined for `import()`, which its module does not wait for. */
  readonly waiting?: EsModule;
}

export class ModuleLoader {
  readonly commonJs: CommonJs;
  readonly #guest: Guest;
  readonly #builtins: BuiltinModules;
  readonly #files: ModuleFiles;
  readonly #esModules = new Map<string, EsModule>();
  readonly #namespaces = new Namespaces();
  readonly #mainFile: string;

  constructor(guest: Guest, builtins: BuiltinModules) {
    this.#guest = guest;
    this.#builtins = builtins;
    this.#files = new ModuleFiles(guest);
    this.#mainFile = this.#files.findMain();
    this.commonJs = createCommonJs({
      process: guest.process,
      resolve: (specifier, importer) => this.#resolve(specifier, importer, 'require'),
      isBuiltin: (specifier) => builtins.nameOf(specifier) !== undefined,
      getBuiltin: (specifier) => builtins.get(builtins.nameOf(specifier)!),
      read: (file) => this.#files.read(file),
      loadAddon: (file) => loadAddon(guest, file),
      evaluate: (...args) => this.#evaluateRequired(...args),
    });
  }

  /** Runs the modules of `--require` and `--import`, and then the program file. */
  runMain(): void {
    const guest = this.#guest;
    const { nodeOptions = [], onLoaded } = guest.options;
    this.#loadEnvFiles(nodeOptions);
    const { requires, imports } = parseNodeOptions([
      ...splitNodeOptions(guest.process.env['NODE_OPTIONS']),
      ...nodeOptions,
    ]);
    const importer = path.join(guest.workingDirectory, 'noop.js');
    for (const specifier of requires) this.commonJs.createRequire(importer)(specifier);
    const main = this.#mainFile;
    const isEsModule = this.#isEsModule(main);
    if (!isEsModule && imports.length === 0) {
      const exports = this.commonJs.load(main, null, true);
      onLoaded?.(exports, guest);
      return;
    }
    const load = async (): Promise<unknown> => {
      for (const specifier of imports) await this.#import({ specifier, importer });
      return isEsModule ? this.#import({ specifier: main, importer }) : this.commonJs.load(main, null, true);
    };
    guest.isLoading = true;
    load().then(
      (exports) => {
        guest.isLoading = false;
        onLoaded?.(exports, guest);
      },
      (error: unknown) => guest.fail(error, 'uncaughtException'),
    );
  }

  /** A later file overrides an earlier one, and the environment overrides them all. */
  #loadEnvFiles(nodeOptions: readonly string[]): void {
    const variables: Record<string, string> = {};
    for (const { file, isOptional } of parseNodeOptions(nodeOptions).envFiles)
      if (!isOptional || fs.existsSync(file)) Object.assign(variables, parseEnv(fs.readFileSync(file, 'utf8')));
    for (const [name, value] of Object.entries(variables)) this.#guest.process.env[name] ??= value;
  }

  /** Returns a file, or the specifier itself if it is builtin. */
  #resolve(specifier: string, importer: string, by: ResolvedBy): string {
    const substitute = this.#files.findSubstitute(specifier, importer);
    if (substitute !== undefined) return substitute;
    return this.#builtins.nameOf(specifier) === undefined ? this.#files.resolve(specifier, importer, by) : specifier;
  }

  #resolveImport({ specifier, importer }: Import): { readonly file: string; readonly suffix: string } {
    const [, name = specifier, suffix = ''] = /^((?:\.\.?\/|file:)[^?#]*)(.*)$/.exec(specifier) ?? [];
    return { file: this.#resolve(name, importer, 'import'), suffix };
  }

  #isEsModule(file: string): boolean {
    if (this.#builtins.nameOf(file) !== undefined || /\.(?:json|node)$/.test(file)) return false;
    return formatOf(this.#guest.project.toHost(file), this.#files.read(file)) === 'module';
  }

  // CommonJS.

  #evaluateRequired(module: CommonJsModule, source: string, file: string, require: Require): unknown {
    if (formatOf(this.#guest.project.toHost(file), source) === 'module') {
      module.exports = this.#namespaces.toRequired(this.#requireEsModule(file, '', source));
      return undefined;
    }
    const { exports } = module;
    return this.#compile(file, source, 'commonjs').call(
      exports,
      exports,
      require,
      module,
      file,
      path.dirname(file),
      // For `import` and `export` in TypeScript.
      exports,
      (specifier: string) => toTypeScriptImport(require(specifier)),
      (other: Namespace) => this.#namespaces.exportAll(exports, other),
    );
  }

  /** Evaluates an ES module at once, as `require` does since Node.js 22. */
  #requireEsModule(file: string, suffix: string, source?: string): Namespace {
    const known = this.#esModules.get(file + suffix);
    if (known !== undefined) return known.namespace;
    const module = this.#addEsModule(file, suffix);
    try {
      this.#start(module, source ?? this.#files.read(file), true, (request) => {
        const target = this.#resolveImport(request);
        if (!this.#isEsModule(target.file)) return this.#importCommonJs(target.file, request);
        return this.#link(this.#requireEsModule(target.file, target.suffix), target.file, request);
      });
    } catch (error) {
      this.#esModules.delete(file + suffix);
      throw error;
    }
    return module.namespace;
  }

  // ES modules.

  async #import(request: Import): Promise<Namespace> {
    const { file, suffix } = this.#resolveImport(request);
    const known = this.#esModules.get(file + suffix);
    if (known === undefined && !this.#isEsModule(file)) return this.#importCommonJs(file, request);
    const module = known ?? this.#addEsModule(file, suffix);
    const { waiting } = request;
    if (waiting !== undefined) {
      if (isWaitingFor(module, waiting)) return module.namespace;
      // Before the evaluation, so that it notices cycles.
      waiting.awaited = module;
    }
    if (known === undefined) module.evaluation = this.#evaluate(module);
    await module.evaluation;
    if (waiting !== undefined) waiting.awaited = undefined;
    return this.#link(module.namespace, file, request);
  }

  #importCommonJs(file: string, request: Import): Namespace {
    const builtin = this.#builtins.nameOf(file);
    const exports: any =
      builtin === undefined ? this.commonJs.load(file, undefined, false) : this.#builtins.get(builtin);
    // The format of such a file may be a guess, which must not change its default export.
    const hasOwnDefault = /\.tsx?$/.test(file) && exports?.['__esModule'] === true;
    const namespace = this.#namespaces.ofCommonJs(exports, hasOwnDefault ? exports.default : exports);
    return file.endsWith('.json') ? namespace : this.#link(namespace, file, request);
  }

  /** Returns the namespace for an import. Throws SyntaxError if it lacks an imported name. */
  #link(namespace: Namespace, file: string, { specifier, importer, names }: Import): Namespace {
    if (names === undefined) return this.#namespaces.list(namespace);
    // Compiled TypeScript may still import the names of types.
    if (isTypeScript(importer)) return namespace;
    const missing = names.find((name) => !(name in namespace) && !this.#mayExportLater(file, name));
    if (missing === undefined) return namespace;
    throw new SyntaxError(`The requested module '${specifier}' does not provide an export named '${missing}'`);
  }

  /** Node.js finds the names in the source of a module, so a name may exist without a value. */
  #mayExportLater(file: string, name: string): boolean {
    if (this.#builtins.nameOf(file) !== undefined) return this.#builtins.mayHave(file, name);
    const source = this.#files.read(file);
    if (this.#esModules.has(file)) return name !== 'default' && /\bexport\s*\*\s*from\b/.test(source);
    const modules = new Set([this.commonJs.findCached(file)]);
    for (const module of modules) for (const child of module?.children ?? []) modules.add(child);
    const files = [...modules].flatMap((module) => module?.filename ?? []);
    return source.includes(name) || files.some((each) => this.#files.read(each).includes(name));
  }

  #addEsModule(file: string, suffix: string): EsModule {
    const module = { file, suffix, namespace: createNamespace(), evaluation: Promise.resolve(), awaited: undefined };
    this.#esModules.set(file + suffix, module);
    return module;
  }

  async #evaluate(module: EsModule): Promise<void> {
    const source = this.#files.read(module.file);
    await this.#start(module, source, false, (request) => this.#import({ ...request, waiting: module }));
  }

  /** Calls the function of an ES module, which returns a promise unless the module is required. */
  #start(
    module: EsModule,
    source: string,
    isRequired: boolean,
    importStatically: (request: Import) => unknown,
  ): unknown {
    const { file, suffix, namespace } = module;
    const meta = Object.assign(Object.create(null), {
      dirname: path.dirname(file),
      filename: file,
      main: file + suffix === this.#mainFile,
      resolve: (specifier: string) => this.#resolveUrl(specifier, file),
      url: urlOf(file) + suffix,
    });
    return this.#compile(file, source, 'module', isRequired)(
      namespace,
      (specifier: string, details?: { readonly importedNames?: readonly string[] }) =>
        importStatically({ specifier, importer: file, names: details?.importedNames }),
      (other: Namespace) => this.#namespaces.exportAll(namespace, other),
      meta,
    );
  }

  /** `import.meta.resolve`. The file of a path need not exist. */
  #resolveUrl(specifier: string, importer: string): string {
    if (/^(?:\.{0,2}\/|[a-z]+:)/.test(specifier)) return new URL(specifier, urlOf(importer)).href;
    return isBuiltin(specifier) ? `node:${specifier}` : urlOf(this.#resolve(specifier, importer, 'import'));
  }

  #compile(file: string, source: string, format: ModuleFormat, isRequired = false): ModuleFunction {
    const { options, probe, changes, project } = this.#guest;
    const real = project.toHost(file);
    const { instantiate, named, checks } = compileModule(real, source, format, {
      isRequired,
      replace: options.replacements?.[real],
    });
    for (const name of checks) probe.declareCheck(name);
    changes.startModule(named);
    const importDynamically = (specifier: unknown): Promise<Namespace> =>
      this.#import({ specifier: String(specifier), importer: file });
    return instantiate(importDynamically, createFunctionConstructor(importDynamically));
  }
}

function urlOf(file: string): string {
  return pathToFileURL(file, { windows: false }).href;
}

/** Whether the evaluation of `module` waits for `importer`. Then the imports form a cycle. */
function isWaitingFor(module: EsModule, importer: EsModule): boolean {
  for (let each: EsModule | undefined = module; each !== undefined; each = each.awaited) {
    if (each === importer) return true;
  }
  return false;
}
