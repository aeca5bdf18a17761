/**
 * Records what processes read from the real machine, so that a cache can tell whether a run would still be the same.
 */

/** Something that a run read, identified by real paths. `input-digest.ts` knows how to reread each kind. */
export type RealInput =
  | readonly [kind: 'module' | 'status' | 'stamp' | 'bytes' | 'names' | 'target' | 'declared', file: string]
  | readonly [kind: 'standing', file: string, project: string]
  | readonly [kind: 'import' | 'require', request: string, importer: string]
  | readonly [kind: 'folders', request: string, importer: string, ...folders: string[]];

let collected: Map<string, RealInput> | undefined;

export function noteInput(...input: RealInput): void {
  collected?.set(input.join('\0'), input);
}

/** Calls `body` and returns its result, along with everything that processes read, except in a nested call. */
export function recordInputs<Result>(body: () => Result): [Result, RealInput[]] {
  const outer = collected;
  const inputs = (collected = new Map());
  try {
    return [body(), [...inputs.values()]];
  } finally {
    collected = outer;
  }
}
