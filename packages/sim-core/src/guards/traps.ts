/**
 * Guards (`guards.ts`) replace nondeterministic functions only during a run. Traps catch what they miss: references
 * that a module captures at load time, such as `const { now } = Date` or `import { randomUUID } from 'node:crypto'`. If
 * you set the traps before importing the module, it captures wrappers that throw during a run and behave normally
 * otherwise. Traps are never removed.
 *
 * Traps don't catch values that a module computes at load time, such as the time zone or an Intl formatter. `--verify`
 * detects those by rerunning the seed in another process.
 */
import { forbiddenCallError, GUARDED_ALWAYS, GUARDED_MODULES, GUARDED_STRICTLY } from './guarded-calls.ts';
import { areGuardsInstalled, guardedEnvironment, ownerOf } from './guards.ts';

type AnyFunction = (...args: unknown[]) => unknown;
type Owner = Record<string, unknown>;

let areModulesTrapped = false;
let areGlobalsTrapped = false;

/** Wraps nondeterministic globals and Node.js modules so that they throw in runs. Call it before importing programs. */
export function setTraps(): void {
  trapModules();
  if (areGlobalsTrapped) return;
  areGlobalsTrapped = true;
  for (const call of [...GUARDED_STRICTLY, ...GUARDED_ALWAYS]) {
    // Values cannot be wrapped like functions, and modules rarely take references to methods of prototypes.
    if (call.isValue === true || call.owner.includes('prototype') || call.owner[0] === 'Promise') continue;
    const owner = ownerOf(call);
    if (owner === undefined) continue;
    const name = [...call.owner, call.key].join('.');
    for (const member of call.members ?? []) trap(owner[call.key] as Owner, member, `${name}.${member}`, call.instead);
    trap(owner, call.key, name, call.instead);
  }
  // oxlint-disable-next-line eslint/no-restricted-globals -- needed to trap the banned globals
  const { process } = globalThis;
  if (process?.env !== undefined) {
    const refuse = (): void => check('process.env', "the node's options");
    Object.defineProperty(process, 'env', {
      value: guardedEnvironment(process.env, refuse),
      configurable: true,
      writable: true,
      enumerable: true,
    });
  }
}

/** Wraps the functions of modules such as `node:fs` so that they throw in runs, even if already imported. */
export function trapModules(): void {
  if (areModulesTrapped) return;
  areModulesTrapped = true;
  // oxlint-disable-next-line eslint/no-restricted-globals -- read as a property, because some platforms have no process
  const builtin = globalThis.process?.getBuiltinModule;
  if (builtin === undefined) return;
  for (const [name, instead] of GUARDED_MODULES) {
    const module = builtin(`node:${name}`) as Owner;
    for (const key of Object.keys(module)) {
      // Skip classes, because other classes extend them. Do not even read them, because some are lazy getters.
      if (!/^[A-Z]/.test(key) && typeof module[key] === 'function') trap(module, key, `${name}.${key}`, instead);
    }
  }
  builtin('node:module').syncBuiltinESMExports();
}

function trap(owner: Owner, key: string, name: string, instead: string): void {
  const descriptor = Object.getOwnPropertyDescriptor(owner, key);
  const original = owner[key];
  if (typeof original !== 'function' || descriptor?.configurable === false) return;
  const trapped: AnyFunction = new Proxy(original as AnyFunction, {
    apply(target, self, args) {
      check(name, instead);
      return Reflect.apply(target, self, args) as unknown;
    },
    construct(target, args, newTarget): object {
      check(name, instead);
      return Reflect.construct(target, args, newTarget === trapped ? target : newTarget) as object;
    },
  });
  Object.defineProperty(owner, key, {
    value: trapped,
    configurable: true,
    writable: true,
    enumerable: descriptor?.enumerable ?? true,
  });
}

function check(name: string, instead: string): void {
  if (areGuardsInstalled()) throw forbiddenCallError(name, instead);
}
