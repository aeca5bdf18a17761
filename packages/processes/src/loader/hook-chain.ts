/** Chains the hooks from `module.register` and `module.registerHooks`. The most recently added hook runs first. */

type Context = Readonly<Record<string, unknown>>;

/** A `nextResolve` or `nextLoad` function. Takes a specifier or URL, and returns a `HookResult` or its promise. */
export type Step = (input: string, context?: Context) => any;

export interface Hooks {
  readonly resolve?: (specifier: string, context: Context, next: Step) => unknown;
  readonly load?: (url: string, context: Context, next: Step) => unknown;
}

/** A hook's result. `resolve` hooks must return `url`, and `load` hooks must return `format`. */
export interface HookResult {
  readonly url: string;
  readonly format?: string | null;
  readonly source?: string | ArrayBuffer | NodeJS.ArrayBufferView | null;
  readonly shortCircuit?: boolean;
}

/** Composes the hooks into one function that ends in `last`. As in Node.js, an invalid hook result throws. */
export function chainHooks(kind: keyof Hooks, all: readonly Hooks[], last: Step, isAsync: boolean): Step {
  return all.reduce<Step>((next, { [kind]: hook }) => {
    if (hook === undefined) return next;
    return (input, context = {}) => {
      let hasCalledNext = false;
      const callNext: Step = (nextInput, changes) => {
        hasCalledNext = true;
        return next(nextInput, { ...context, ...changes });
      };
      const check = (result: unknown): HookResult => checkResult(kind, result, hasCalledNext);
      if (!isAsync) return check(hook(input, context, callNext));
      return (async () => check(await hook(input, context, async (...args) => callNext(...args))))();
    };
  }, last);
}

function checkResult(kind: keyof Hooks, given: unknown, hasCalledNext: boolean): HookResult {
  const result = given as HookResult | null;
  const fail = (code: string, message: string): never => {
    throw Object.assign(new (code.includes('INVALID') ? TypeError : Error)(message), { code });
  };
  if (typeof result !== 'object' || result === null)
    return fail('ERR_INVALID_RETURN_VALUE', `a ${kind} hook returned ${String(result)}: expected an object`);
  if (!hasCalledNext && result.shortCircuit !== true)
    fail('ERR_LOADER_CHAIN_INCOMPLETE', `a ${kind} hook did not call the next one: expected shortCircuit: true`);
  if (kind === 'resolve' && !URL.canParse(result.url))
    fail('ERR_INVALID_RETURN_PROPERTY_VALUE', `a resolve hook returned the url ${result.url}: expected a URL`);
  return result;
}
