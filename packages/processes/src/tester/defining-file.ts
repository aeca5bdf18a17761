/** Finds the file whose evaluation defines a scenario. */
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { ContractError } from '@barksim/sim-core';

/** Matches `at f (/path/shop.ts:3:29)` and `at file:///path/shop.js?v=1:3:29`. */
const FRAME = /^ +at (?:.*? \()?((?:file:\/\/|\/|[A-Z]:[\\/]).*?)(?:\?[^:]*)?:\d+:\d+\)?$/;
/** Such as `at Array.map (<anonymous>)`. */
const BUILT_IN_FRAME = /\(<anonymous>\)$/;

/**
 * Given the stack trace of a call of `defineScenario`, returns the outermost caller before Node.js or a test runner. The
 * call itself may be in a function of another file. Throws ContractError if the call does not come from a file.
 */
export function findDefiningFile(stack: string): string {
  let found: string | undefined;
  for (const frame of stack.split('\n').filter((line) => /^ +at /.test(line) && !BUILT_IN_FRAME.test(line))) {
    const [, place] = FRAME.exec(frame) ?? [];
    if (place === undefined || (found !== undefined && isInstalled(place) && !isInstalled(found))) break;
    found = place.startsWith('file:') ? fileURLToPath(place) : place;
  }
  if (found !== undefined && fs.existsSync(found)) return found;
  throw new ContractError('`setup`, `workload` and `finalCheck` run from their file: expected the scenario in a file');
}

function isInstalled(file: string): boolean {
  return /[\\/]node_modules[\\/]/.test(file);
}

/** Returns the real environment variables that a file names. It would define another test without them. */
export function variablesNamedIn(file: string): Record<string, string> {
  const source = fs.readFileSync(file, 'utf8');
  const reads = source.matchAll(/process\.env(?:\.\w+|\[['"]\w+)|\{[^{}]*\}\s*=\s*process\.env\b/g);
  const names = [...reads].flatMap(([text]) => text.match(/\w+/g)!);
  return Object.fromEntries(names.flatMap((name) => (name in process.env ? [[name, process.env[name]!]] : [])));
}
