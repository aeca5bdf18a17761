/** Pretty-prints call bodies. Only whitespace changes, so large numbers and duplicate keys are preserved. */
import { formatSql, type CallContent } from '@barksim/wire';
import { tryParseJson } from '@barksim/sim-core';
import type { RunCall } from '../model/run-activity.ts';

/** An object or array up to this length stays on one line. */
const MAX_INLINE = 40;
/** Maximum indentation level. */
const MAX_DEPTH = 20;
const JSON_TOKEN = /"(?:[^"\\]|\\.)*"|[{}[\],:]|[^\s"{}[\],:]+/g;

export function formatBody(call: RunCall, content: CallContent): string {
  return content === call.request && call.isSql ? formatSql(content.body) : formatJson(content.body);
}

/** Pretty-prints JSON. Anything else is returned unchanged. */
export function formatJson(text: string): string {
  if (!isJson(text)) return text;
  const open: { readonly bracket: string; readonly entries: string[] }[] = [{ bracket: '', entries: [''] }];
  for (const [token] of text.matchAll(JSON_TOKEN)) {
    if (token === '{' || token === '[') open.push({ bracket: token, entries: [''] });
    else if (token === ',') open.at(-1)!.entries.push('');
    else {
      let part = token === ':' ? ': ' : token;
      if (token === '}' || token === ']') {
        const { bracket, entries } = open.pop()!;
        part = bracket + joinEntries(entries, Math.min(open.length, MAX_DEPTH)) + token;
      }
      const { entries } = open.at(-1)!;
      entries.push(entries.pop()! + part);
    }
  }
  return open[0]!.entries[0]!;
}

function joinEntries(entries: readonly string[], depth: number): string {
  const inline = entries.join(', ');
  if (inline.length <= MAX_INLINE) return inline;
  const indent = `\n${'  '.repeat(depth)}`;
  return indent + entries.join(`,${indent}`) + indent.slice(0, -2);
}

export function isJson(text: string): boolean {
  return tryParseJson(text) !== undefined;
}
