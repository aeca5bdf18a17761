/** Keeps a bug in a narrator, the protocol's code for describing events, from breaking a text or HTML report. */
import { textAt, type Narrator, type Sentence } from '@barksim/sim-core';
import { describeValue } from '../rendering/short-values.ts';
import { placeOfException } from './trace-facts.ts';

type Result = readonly [expected: string, isValid: (result: any) => boolean];

const TEXT: Result = ['a string', (result) => typeof result === 'string'];
/**
 * The required return type of each narrator method. `replica` and `holdings` aren't checked, because they are allowed
 * to throw while their node is down.
 */
const RESULTS = {
  event: ['an array of { text, importance }', (result) => Array.isArray(result) && result.every(isSentence)],
  message: TEXT,
  operation: TEXT,
  result: TEXT,
  node: TEXT,
  role: TEXT,
  isRoutine: ['a boolean', (result) => typeof result === 'boolean'],
  piece: ['{ text, isSuspicious }', (result) => typeof result.text === 'string'],
} satisfies Partial<Record<keyof Narrator, Result>>;

/**
 * Wraps a narrator so that its methods return undefined instead of throwing or returning an invalid result. The first
 * such failure for the node is described in `problems`.
 */
export function guardNarrator(narrator: Narrator, node: string, problems: Map<string, string>): Narrator {
  function call(name: keyof typeof RESULTS, ...given: any[]): unknown {
    const [expected, isValid] = RESULTS[name];
    const report = (describe: () => string): void => {
      // If a node's `start` throws, the node has no state, so don't blame the narrator.
      if (problems.has(node) || given[0] === undefined) return;
      const where = name === 'event' ? `${node} at #${given[0].header.i}` : node;
      const advice = `It must return ${expected}. The report uses generic descriptions instead`;
      problems.set(node, `The narrator's ${name}() for ${where} ${describe()}. ${advice}`);
    };
    try {
      const result: unknown = Reflect.apply(narrator[name]!, narrator, given) ?? undefined;
      if (result === undefined || isValid(result)) return result;
      report(() => `returns ${describeValue(result)}`);
    } catch (error) {
      report(() => textAt(`throws ${String(error)}`, placeOfException(error)));
    }
    return undefined;
  }
  const names = (Object.keys(RESULTS) as (keyof typeof RESULTS)[]).filter((name) => narrator[name] !== undefined);
  return Object.setPrototypeOf(Object.fromEntries(names.map((name) => [name, call.bind(undefined, name)])), narrator);
}

function isSentence(sentence: Partial<Sentence> | undefined): boolean {
  return typeof sentence?.text === 'string' && typeof sentence.importance === 'number';
}
