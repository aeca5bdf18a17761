/** Reads a paused run's stack frames through a V8 inspector session, which is synchronous on the same thread. */
import { Session, type Debugger, type Runtime } from 'node:inspector';
import vm from 'node:vm';
import type { World } from '@barksim/sim-core/internal';
import { LineError, type LineScope } from './line-types.ts';
import type { CompiledNames } from './stop-tracker.ts';

/** A global `const` for passing values between the inspector and this code. It isn't visible on `globalThis`. */
const SLOT = '__barksim_slot__';
/** Matches the names of variables injected by barksim or Vite, which are hidden from the user. */
const ADDED = /^__(?:barksim_|vite_ssr_)/;
const CALL = '__barksim_call__';
/** The evaluation timeout, in case an expression loops forever. */
const EVALUATION_MILLIS = 5_000;

export type Variables = Map<string, unknown>;

export class Inspector {
  readonly #session = new Session();
  readonly #slot = vm.runInThisContext(`const ${SLOT} = {}; ${SLOT}`) as { value?: unknown };
  #onPause: ((frames: readonly Debugger.CallFrame[]) => void) | undefined;

  constructor() {
    this.#session.connect();
    this.#session.on('Debugger.paused', ({ params }) => {
      this.#onPause?.(params.callFrames);
      this.post('Runtime.releaseObjectGroup', { objectGroup: SLOT });
      this.post('Debugger.resume');
    });
    this.post('Debugger.enable');
  }

  /** Pauses V8 and calls `body` with the stack frames. The user's own `debugger` statements are ignored. */
  pause(body: (frames: readonly Debugger.CallFrame[]) => void): void {
    const errors: unknown[] = [];
    this.#onPause = (frames) => {
      this.#onPause = undefined;
      try {
        body(frames);
      } catch (error) {
        errors.push(error);
      }
    };
    // oxlint-disable-next-line no-debugger -- only this thread's own session listens
    debugger;
    if (errors.length > 0) throw errors[0];
  }

  post<Result>(method: string, parameters: object = {}): Result {
    let reply: { readonly error: Error | null; readonly result: unknown } | undefined;
    this.#session.post(method, parameters, (error, result) => (reply = { error, result }));
    if (reply!.error !== null) throw new LineError(reply!.error.message.replace(/^Inspector error \S+ /, ''));
    return reply!.result as Result;
  }

  valueOf({ objectId, value, unserializableValue: text }: Runtime.RemoteObject): unknown {
    if (objectId === undefined) {
      if (text === undefined) return value;
      return text.endsWith('n') ? BigInt(text.slice(0, -1)) : Number(text);
    }
    const functionDeclaration = `function () { 'use strict'; ${SLOT}.value = this; }`;
    this.post('Runtime.callFunctionOn', { objectId, functionDeclaration });
    return this.#slot.value;
  }

  /** Returns an object's private fields, which JavaScript itself can't enumerate. */
  privateFieldsOf(value: object): [string, unknown][] {
    this.#slot.value = value;
    const { result } = this.post<Runtime.EvaluateReturnType>('Runtime.evaluate', {
      expression: `${SLOT}.value`,
      objectGroup: SLOT,
    });
    const { privateProperties = [] } = this.post<{ privateProperties?: Runtime.PropertyDescriptor[] }>(
      'Runtime.getProperties',
      { objectId: result.objectId, ownProperties: true, nonIndexedPropertiesOnly: true },
    );
    return privateProperties.flatMap(({ name, value: field }) =>
      field === undefined ? [] : [[name, this.valueOf(field)] as [string, unknown]],
    );
  }
}

/** Reads a variable. Returns undefined if it isn't initialized yet, in which case newer V8 versions throw. */
function readVariable(scope: object, name: string): unknown {
  try {
    return Reflect.get(scope, name);
  } catch {
    return undefined;
  }
}

/** Thrown when an expression throws, or when V8 refuses to evaluate it. */
export class EvaluationError extends LineError {
  readonly hasSideEffects: boolean;

  constructor(message: string) {
    const hasSideEffects = message.startsWith('EvalError: Possible side-effect');
    super(hasSideEffects ? 'the expression may have side effects, which would change the run' : message);
    this.hasSideEffects = hasSideEffects;
  }
}

export class Pause {
  readonly inspector: Inspector;
  readonly world: World;
  readonly stop: number;
  /** Whether an expression with possible side effects was evaluated, so this replay might no longer match the run. */
  isSpoiled = false;
  readonly #unread: Debugger.CallFrame[];
  /** The user code frames found so far, innermost first. */
  readonly #frames: Debugger.CallFrame[] = [];

  constructor(inspector: Inspector, world: World, stop: number, frames: readonly Debugger.CallFrame[]) {
    this.inspector = inspector;
    this.world = world;
    this.stop = stop;
    this.#unread = [...frames];
  }

  /** Returns a frame's variables, grouped by scope. Within a group, inner variables shadow outer ones. */
  scopes(depth: number): Map<LineScope['name'], Variables> {
    const frame = this.#frameAt(depth);
    const scopes = new Map<LineScope['name'], Variables>([['Local', new Map()]]);
    const chain = frame.scopeChain.filter(({ type }) => type !== 'global' && type !== 'script');
    const objects = chain.map((scope) => this.#read(scope));
    const own = chain.findIndex(({ type }) => type === 'local');
    // In a process, each module is wrapped in a function.
    const top = objects.findIndex((each, at) => chain[at]!.type === 'module' || '__vite_ssr_import__' in each);
    for (const [at, object] of objects.entries()) {
      if (top >= 0 && at > top) break;
      const isTop = top >= 0 && at >= top - Number(chain[top - 1]?.type === 'block' && top - 1 > own);
      const outerName = isTop ? 'Module' : 'Closure';
      const name = at <= own ? 'Local' : outerName;
      const variables = scopes.get(name) ?? new Map<string, unknown>();
      for (const key of Object.getOwnPropertyNames(object))
        if (!ADDED.test(key) && key !== 'arguments' && !variables.has(key))
          variables.set(key, readVariable(object, key));
      if (variables.size > 0) scopes.set(name, variables);
    }
    // Hide the function's own name. It shows up as a local because the bundler turns declarations into expressions.
    const locals = scopes.get('Local')!;
    if (typeof locals.get(frame.functionName) === 'function') locals.delete(frame.functionName);
    const self = this.inspector.valueOf(frame.this);
    if (self !== undefined && self !== globalThis) locals.set('this', self);
    return scopes;
  }

  /** Evaluates an expression in a frame. Throws EvaluationError if it fails, or has side effects despite `isPure`. */
  evaluate(depth: number, expression: string, compiled: CompiledNames, isPure: boolean): unknown {
    const { callFrameId } = this.#frameAt(depth);
    // Ignore module scope: in a bundle, a module-level variable with the same name belongs to a different file.
    const isVariable = (name: string): boolean =>
      [...this.scopes(depth)].some(([scope, variables]) => scope !== 'Module' && variables.has(name));
    const words = [...new Set(expression.match(/[\w$]+/g))];
    const names = words.filter((word) => Object.hasOwn(compiled, word) && !isVariable(word));
    const values = names.map((name) => compiled[name]).join();
    this.isSpoiled ||= !isPure;
    const { result, exceptionDetails } = this.inspector.post<Debugger.EvaluateOnCallFrameReturnType>(
      'Debugger.evaluateOnCallFrame',
      {
        callFrameId,
        expression: `((${names.join()}) => (${expression.replace(/[\s;]+$/, '')}\n))(${values})`,
        throwOnSideEffect: isPure,
        timeout: EVALUATION_MILLIS,
        objectGroup: SLOT,
      },
    );
    if (exceptionDetails === undefined) return this.inspector.valueOf(result);
    throw new EvaluationError((result.description ?? String(result.value)).split('\n')[0]!);
  }

  #frameAt(depth: number): Debugger.CallFrame {
    while (this.#frames.length <= depth) {
      const frame = this.#unread.shift();
      if (frame === undefined) throw new LineError('this frame has no variables');
      const own = frame.scopeChain.slice(0, frame.scopeChain.findIndex(({ type }) => type === 'local') + 1);
      if (own.some((scope) => CALL in this.#read(scope))) this.#frames.push(frame);
    }
    return this.#frames[depth]!;
  }

  #read({ object }: Debugger.Scope): object {
    return this.inspector.valueOf(object) as object;
  }
}
