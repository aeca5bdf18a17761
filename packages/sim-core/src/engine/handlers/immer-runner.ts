/**
 * Runs handlers through Immer, which preserves the state before each event and records the changes as patches.
 *
 * It is much slower than a direct run. The debugger uses it for the events that it shows, and tests use
 * it to check that both modes give the same run.
 */
import { Immer, current, enableMapSet, enablePatches, isDraft, type Draft, type Patch } from 'immer';
import { digest } from '../../fingerprint/digest.ts';
import { copyData } from '../../plain-data/plain-data.ts';
import { findProgramEnd, type ProgramEnd } from './exit-signal.ts';

enableMapSet();
enablePatches();

// oxlint-disable-next-line eslint/no-restricted-globals -- needed to replace `structuredClone` in handlers
const GLOBALS = globalThis;

// Freezing would also affect objects that the state shares with disks and messages.
const immer = new Immer({ autoFreeze: false });

export type { Patch };

/** The change that one event made to its node's state. */
export interface StateChange {
  readonly before: unknown;
  readonly after: unknown;
  /** Immer patches from `before` to `after`: `{ op, path, value }`. Empty if the node can't be checkpointed. */
  readonly patches: readonly Patch[];
}

export class ImmerRunner {
  /** The change made by the last handler. */
  lastChange: StateChange | undefined = undefined;
  /** The exit, disk error or crash that interrupted the last handler. Changes made before it are kept. */
  escaped: ProgramEnd | undefined = undefined;
  readonly #withPatches: boolean;
  /** The latest snapshot of each state object passed to `runInPlace`. */
  readonly #copies = new WeakMap<object, { readonly digest: number; readonly copy: unknown }>();

  constructor(withPatches: boolean) {
    this.#withPatches = withPatches;
  }

  /** Runs `recipe` on a draft of the state, and returns the new state. */
  run(state: unknown, recipe: (draft: any) => void): unknown {
    this.escaped = undefined;
    const change = (draft: Draft<unknown>): void => this.#runRecipe(recipe, draft);
    if (!this.#withPatches) return immer.produce(state, change);
    const [after, patches] = immer.produceWithPatches(state, change);
    this.lastChange = { before: state, after, patches };
    return after;
  }

  /** Calls a handler with the original state object, for programs that rely on its identity. */
  runInPlace(state: object, handler: (state: any) => void): void {
    if (!this.#withPatches) return handler(state);
    const before = this.#copyOf(state);
    try {
      handler(state);
    } finally {
      this.lastChange = { before, after: this.#copyOf(state), patches: [] };
    }
  }

  /** Returns a copy of the state, cached until the state changes. */
  #copyOf(state: object): unknown {
    const now = digest(state, 'state');
    if (this.#copies.get(state)?.digest !== now) this.#copies.set(state, { digest: now, copy: copyData(state) });
    return this.#copies.get(state)!.copy;
  }

  #runRecipe(recipe: (draft: any) => void, draft: unknown): void {
    const { structuredClone } = GLOBALS;
    // The native `structuredClone` rejects Immer drafts.
    GLOBALS.structuredClone = (value, options) => structuredClone(undraft(value), options);
    try {
      recipe(draft);
    } catch (error) {
      const end = findProgramEnd(error);
      if (end === undefined) throw error;
      this.escaped = end;
    } finally {
      GLOBALS.structuredClone = structuredClone;
    }
  }
}

/**
 * Replaces Immer drafts in a value with their current contents. A handler may pass parts of its draft to the host, but
 * drafts are invalid once the handler returns. Returns the same object if it contains no drafts.
 */
export function undraft<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  if (isDraft(value)) return current(value as Draft<T & object>) as T;
  if (Array.isArray(value)) return undraftArray(value) as T;
  if (value instanceof Map) {
    const entries = [...value];
    const plain = undraftArray(entries);
    return plain === entries ? value : (new Map(plain) as T);
  }
  if (value instanceof Set) {
    const items = [...value];
    const plain = undraftArray(items);
    return plain === items ? value : (new Set(plain) as T);
  }
  let copy: Record<string, unknown> | undefined;
  for (const key of Object.keys(value)) {
    const item = (value as Record<string, unknown>)[key];
    const plain = undraft(item);
    if (plain !== item) {
      copy ??= { ...(value as Record<string, unknown>) };
      copy[key] = plain;
    }
  }
  return (copy as T | undefined) ?? value;
}

/** Returns the same array if it contains no drafts. */
function undraftArray<T>(items: T[]): T[] {
  const plain = items.map(undraft);
  return plain.every((item, at) => item === items[at]) ? items : plain;
}
