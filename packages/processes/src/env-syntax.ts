/** Loaders disagree about the syntax of `.env`, and the masker must know the values of each. */
import { parseEnv } from 'node:util';
import { parse } from 'dotenv';

type Variables = Readonly<Record<string, string>>;

/** A shell and Docker keep a `#` inside of a word. Other loaders start a comment there. */
const WORD_WITH_HASH = /^[ \t]*(?:export +)?(\w+)=([^\s'"`#]*#\S*)/gm;
/** Matches `\$`, `$NAME`, `${NAME}`, and forms such as `${NAME:-default}`, whose default may have references too. */
const REFERENCE = /\\\$|\$([A-Za-z_]\w*)|\$\{([\w.]+)(?::?([-+])((?:[^{}]|\{[^{}]*\})*))?\}/g;

/**
 * Returns each variable that dotenv or Node.js reads from the texts, also with its references replaced. A reference may
 * lead to any of the texts, or to one of `others`.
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

/** Replaces references such as `${PORT:-80}`. The variables of this process take no part. */
export function expandVariables(variables: Variables): Variables {
  const scope = new Map(Object.entries(variables));
  return Object.fromEntries(Array.from(scope, ([name, text]) => [name, expand(text, scope, [name])]));
}

function readingsOf(text: string): Variables[] {
  const words = Array.from(text.matchAll(WORD_WITH_HASH), ([, name, value]) => [name, value]);
  return [parse(text), parseEnv(text) as Variables, Object.fromEntries(words)];
}

/** Works like dotenv-expand, which never returns for some passwords, such as one with `$&`. `outer` breaks cycles. */
function expand(text: string, scope: ReadonlyMap<string, string>, outer: readonly string[]): string {
  return text.replaceAll(REFERENCE, (_, bare?: string, braced?: string, operator?: string, other: string = '') => {
    const name = bare ?? braced;
    if (name === undefined) return '$';
    const value = outer.includes(name) ? '' : expand(scope.get(name) ?? '', scope, [...outer, name]);
    return operator === '+' ? value && expand(other, scope, outer) : value || expand(other, scope, outer);
  });
}
