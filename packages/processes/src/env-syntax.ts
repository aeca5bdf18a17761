/** Parses env files. Loaders disagree on the syntax, so we try each one's rules to find every secret to redact. */
import { parseEnv } from 'node:util';
import { parse } from 'dotenv';

type Variables = Readonly<Record<string, string>>;

/** Shells and Docker keep a `#` in the middle of a word, while other loaders treat it as the start of a comment. */
const WORD_WITH_HASH = /^[ \t]*(?:export +)?(\w+)=([^\s'"`#]*#\S*)/gm;
/** Matches `\$`, `$NAME`, `${NAME}`, and forms such as `${NAME:-default}`, whose default can contain references. */
const REFERENCE = /\\\$|\$([A-Za-z_]\w*)|\$\{([\w.]+)(?::?([-+])((?:[^{}]|\{[^{}]*\})*))?\}/g;

/**
 * Returns every variable that dotenv or Node.js could read from `texts`, both with and without references expanded.
 * References can point to variables in any of `texts` or `others`.
 */
export function possibleVariables(texts: readonly string[], others: readonly string[] = []): Variables[] {
  const all: Variables = Object.assign({}, ...[...others, ...texts].map((text) => parse(text)));
  const found = new Map<string, Variables>();
  for (const variables of texts.flatMap(readingsOf)) {
    const scope = new Map(Object.entries({ ...all, ...variables }));
    for (const [name, text] of Object.entries(variables))
      for (const value of [text, expand(text, scope, [name])]) found.set(`${name}=${value}`, { [name]: value });
  }
  return [...found.values()];
}

/** Expands references such as `${PORT:-80}`, without consulting `process.env`. */
export function expandVariables(variables: Variables): Variables {
  const scope = new Map(Object.entries(variables));
  return Object.fromEntries(Array.from(scope, ([name, text]) => [name, expand(text, scope, [name])]));
}

function readingsOf(text: string): Variables[] {
  const words = Array.from(text.matchAll(WORD_WITH_HASH), ([, name, value]) => [name, value]);
  return [parse(text), parseEnv(text) as Variables, Object.fromEntries(words)];
}

/** Expands `$NAME` references. We avoid dotenv-expand, which hangs on `$&`. `outer` lists the names being expanded. */
function expand(text: string, scope: ReadonlyMap<string, string>, outer: readonly string[]): string {
  return text.replaceAll(REFERENCE, (_, bare?: string, braced?: string, operator?: string, other: string = '') => {
    const name = bare ?? braced;
    if (name === undefined) return '$';
    const value = outer.includes(name) ? '' : expand(scope.get(name) ?? '', scope, [...outer, name]);
    return operator === '+' ? value && expand(other, scope, outer) : value || expand(other, scope, outer);
  });
}
