/** `node:vm`. New contexts use the process's simulated clock and randomness, and can't access Node's own loader. */
import vm from 'node:vm';
import { copyModule } from '../confinement/modules.ts';
import { languageClocks, valueProperties } from '../globals/hidden-clocks.ts';
import { languageReplacements } from '../globals/locale.ts';
import { drawFloat } from '../globals/randomness.ts';
import { SIMULATED_ATOMICS } from '../threads/atomics.ts';

type Options = any;

function withoutLoader(options: Options): Options {
  return options?.importModuleDynamically === undefined ? options : { ...options, importModuleDynamically: undefined };
}

function createContext(given?: any, options?: Options): vm.Context {
  const isObject = typeof given === 'object' && given !== null;
  if (isObject && vm.isContext(given)) return given;
  const context = vm.createContext(given, withoutLoader(options));
  const global = vm.runInContext('this', context) as typeof globalThis;
  // Globals that the program passes in are already simulated.
  const owns = (name: string): boolean => !(isObject && name in given);
  const properties = [
    ...languageClocks(global, owns),
    ...languageReplacements(global, owns).flatMap(([owner, members]) => valueProperties(owner, members)),
    ...(owns('Math') ? valueProperties(global.Math, { random: drawFloat }) : []),
    ...(owns('Atomics') ? valueProperties(global.Atomics, SIMULATED_ATOMICS) : []),
  ];
  for (const [owner, key, property] of properties)
    Object.defineProperty(owner, key, { configurable: true, ...property });
  return context;
}

/** Creates the context for `runInNewContext`, whose options are named differently from `createContext`'s. */
function contextFor(given: unknown, options: Options): vm.Context {
  const {
    contextName: name,
    contextOrigin: origin,
    contextCodeGeneration: codeGeneration,
    microtaskMode,
  } = options ?? {};
  return createContext(given, { name, origin, codeGeneration, microtaskMode });
}

export function createVm(): typeof vm {
  class Script extends vm.Script {
    constructor(code: string, options?: Options) {
      super(code, withoutLoader(options));
    }

    override runInNewContext(given?: vm.Context, options?: Options): unknown {
      return this.runInContext(contextFor(given, options), options);
    }
  }
  return copyModule(vm, {
    Script,
    createContext,
    createScript: (code: string, options?: Options) => new Script(code, options),
    compileFunction: (code: string, parameters?: string[], options?: Options) =>
      vm.compileFunction(code, parameters, withoutLoader(options)),
    runInContext: (code: string, context: vm.Context, options?: Options) =>
      vm.runInContext(code, context, withoutLoader(options)),
    runInNewContext: (code: string, given?: vm.Context, options?: Options) =>
      vm.runInContext(code, contextFor(given, options), withoutLoader(options)),
    runInThisContext: (code: string, options?: Options) => vm.runInThisContext(code, withoutLoader(options)),
  });
}
