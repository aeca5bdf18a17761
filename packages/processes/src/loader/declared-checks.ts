/** Finds the `always` assertions in a program's source, so that fuzzing can report any that never run. */
import jsTokens, { type Token } from 'js-tokens';

const IGNORED = /Comment$|^WhiteSpace$|^LineTerminatorSequence$/;
const TEXTS: readonly Token['type'][] = ['StringLiteral', 'NoSubstitutionTemplate'];

/**
 * Returns the names used in calls such as `always(condition, 'name')`. Skips computed names, and names used in
 * `always(false, 'name')`, which a correct program never reaches.
 */
export function findDeclaredChecks(source: string, isInPackage: boolean): string[] {
  // A project file might import `always` indirectly, through another file.
  if (!source.includes(isInPackage ? 'barksim/inside' : 'always')) return [];
  const tokens = [...jsTokens(source)].filter(({ type }) => !IGNORED.test(type));
  const [, alias] = /\{[^{}]*\balways(?: as|:) ([\w$]+)[^{}]*\}[^;]*barksim\/inside/.exec(source) ?? [];
  const names = new Set<string>();
  const unreachable = new Set<string>();
  for (const [at, { value }] of tokens.entries()) {
    // The TypeScript compiler emits `(0, inside.always)(…)` for CommonJS.
    const open = tokens[at + 1]?.value === ')' ? at + 2 : at + 1;
    if ((value !== 'always' && value !== alias) || tokens[open]?.value !== '(') continue;
    const [condition = [], [given, ...rest] = []] = argumentsAfter(tokens, open);
    const name = given?.type === 'IdentifierName' ? findConstant(tokens, given.value) : given;
    if (name === undefined || rest.length > 0 || !TEXTS.includes(name.type) || name.value.includes('\\')) continue;
    const isFalse = condition.length === 1 && condition[0]!.value === 'false';
    (isFalse ? unreachable : names).add(name.value.slice(1, -1));
  }
  return [...names].filter((name) => !unreachable.has(name));
}

/** Returns the value in `const name = value;`, if the file has exactly one such declaration. */
function findConstant(tokens: readonly Token[], name: string): Token | undefined {
  const places = [...tokens.keys()].filter((at) => tokens[at]!.value === 'const' && tokens[at + 1]?.value === name);
  const [value, end] = places.length === 1 ? tokens.slice(places[0]! + 3) : [];
  return end?.value === ';' ? value : undefined;
}

/** Splits a call's tokens into arguments. `open` is the index of the opening parenthesis. */
function argumentsAfter(tokens: readonly Token[], open: number): Token[][] {
  const all: Token[][] = [[]];
  let depth = 0;
  for (const token of tokens.slice(open + 1)) {
    const mark = token.type === 'Punctuator' ? token.value : '';
    if (/^[([{]$/.test(mark) || token.type === 'TemplateHead') depth += 1;
    if (/^[)\]}]$/.test(mark) || token.type === 'TemplateTail') depth -= 1;
    if (depth < 0) break;
    if (depth === 0 && mark === ',') all.push([]);
    else all.at(-1)!.push(token);
  }
  return all;
}
