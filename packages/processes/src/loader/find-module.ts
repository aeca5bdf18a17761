/**
 * Resolves imports for simulated processes, scenario and config files, and scenarios bundled for the browser. It
 * follows Node's rules, except that an import can omit the extension or `/index`, and can refer to a TypeScript file by
 * its compiled JavaScript name. TypeScript files can also use `paths` from their `tsconfig.json`.
 *
 * The CLI loads this module without the rest of the package, so it must not import the runtime.
 */
import path from 'node:path';
import {
  ResolverFactory,
  type NapiResolveOptions,
  type ResolveResult,
  type TsconfigCompilerOptions,
} from 'oxc-resolver';
import { onProjectChange } from '../current-project.ts';

const EXTENSIONS = ['.mjs', '.cjs', '.ts', '.mts', '.cts', '.tsx'];
const RULES: NapiResolveOptions = {
  // NODE_PATH depends on the machine and on how barksim was started.
  nodePath: false,
  extensions: ['.js', ...EXTENSIONS, '.json'],
  extensionAlias: {
    '.js': ['.js', '.ts', '.tsx'],
    '.jsx': ['.jsx', '.tsx'],
    '.mjs': ['.mjs', '.mts'],
    '.cjs': ['.cjs', '.cts'],
  },
};

/** Returns the conditions that Node.js matches in a package's `exports` and `imports`. */
export function conditionsOf(by: 'import' | 'require'): string[] {
  return ['node', by, 'module-sync', 'node-addons'];
}

const REQUIRE_RULES: NapiResolveOptions = {
  conditionNames: conditionsOf('require'),
  // The extensions that Node.js tries come first.
  extensions: ['.js', '.json', '.node', ...EXTENSIONS],
};

function createResolvers(rules: NapiResolveOptions): Record<'import' | 'require' | 'browser', ResolverFactory> {
  const create = (own: NapiResolveOptions): ResolverFactory => new ResolverFactory({ ...rules, ...own });
  return {
    import: create({ conditionNames: conditionsOf('import') }),
    require: create(REQUIRE_RULES),
    browser: create({ conditionNames: ['browser', 'import'], mainFields: ['browser', 'module', 'main'] }),
  };
}

const RESOLVERS = createResolvers(RULES);
const WITH_TSCONFIG = createResolvers({ ...RULES, tsconfig: 'auto' });

/** Makes the resolvers look at the disk again. */
function clearResolverCaches(): void {
  for (const resolver of [RESOLVERS, WITH_TSCONFIG].flatMap(Object.values)) resolver.clearCache();
}
onProjectChange(clearResolverCaches);

/** Whether the file has an extension that we let a specifier omit, although Node's `require` doesn't. */
export function hasAddedExtension(file: string): boolean {
  return EXTENSIONS.includes(path.extname(file));
}

export function isTypeScript(file: string): boolean {
  return /\.[cm]?tsx?$/.test(file);
}

/** Returns the compiler options from the `tsconfig.json` that applies to a file, including inherited options. */
export function compilerOptionsOf(file: string): TsconfigCompilerOptions | undefined {
  try {
    return WITH_TSCONFIG.import.findTsconfigSync(file)?.tsconfig.compilerOptions;
  } catch (cause) {
    throw new Error(`cannot read the tsconfig.json for ${file}: ${(cause as Error).message}`);
  }
}

/** Resolves `specifier` from the file `importer`. The result contains either a `path` or an `error`. */
export function findModule(specifier: string, importer: string, by: keyof typeof RESOLVERS): ResolveResult {
  if (isTypeScript(importer) && !specifier.startsWith('.'))
    return WITH_TSCONFIG[by].resolveFileSync(importer, specifier);
  return RESOLVERS[by].sync(path.dirname(importer), specifier);
}

/** Like `findModule` for `require`, but searches `folders` instead of the `node_modules` folders above the importer. */
export function findInFolders(specifier: string, importer: string, folders: readonly string[]): ResolveResult {
  const rules = { ...RULES, ...REQUIRE_RULES, modules: [...folders] };
  // A clone shares the original's cache.
  return isTypeScript(importer)
    ? WITH_TSCONFIG.require.cloneWithOptions({ ...rules, tsconfig: 'auto' }).resolveFileSync(importer, specifier)
    : RESOLVERS.require.cloneWithOptions(rules).sync(path.dirname(importer), specifier);
}
