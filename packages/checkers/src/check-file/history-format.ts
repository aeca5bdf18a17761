import { MalformedHistory } from '../history/malformed-history.ts';

/**
 * The supported history file formats.
 *
 * - `jsonl`: barksim's own format, one JSON object per operation
 * - `edn`, `json`: Jepsen, Knossos and Elle events
 * - `porcupine-kv`, `porcupine-etcd`: Porcupine's test data
 * - `sessions`: transactions grouped by session, in barksim's or dbcop's JSON format
 * - `hist`: transactions grouped by session, in dbcop's text notation
 */
export const HISTORY_FORMATS = ['jsonl', 'edn', 'json', 'porcupine-kv', 'porcupine-etcd', 'sessions', 'hist'] as const;
export type HistoryFormat = (typeof HISTORY_FORMATS)[number];

/** Infers the format from the first few lines. Throws MalformedHistory if it isn't recognized. */
export function recognizeFormat(text: string): HistoryFormat {
  const lines = text
    .split('\n', 50)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith(';'));
  const first = lines[0];
  if (first === undefined) throw new MalformedHistory(0, 'the file is empty', 'a history');
  if (/^(?:INFO|WARN)\s+jepsen\./.test(first)) return 'porcupine-etcd';
  if (/^(?:\/\/|-+$|\[\s*\w+(?::=|==))/.test(first)) return 'hist';
  if (!/^[[({#]/.test(first)) {
    const expected = 'EDN or JSON maps, a Jepsen log, or JSON lines; if the file is one of these, specify its format';
    throw new MalformedHistory(1, `unknown format: the file begins with "${first.slice(0, 60)}"`, expected);
  }
  const firstElement = first.replace(/^\[(?=\s*\{)/, '').replace(/,$/, '');
  const json = parseLoosely(firstElement) ?? parseLoosely(text);
  if (json !== undefined) return formatOfJson(json);
  // This looks like malformed JSON, so let the JSON reader report the error.
  if (/^\{\s*"/.test(first)) return 'jsonl';
  return lines.some((each) => /:f :(?:get|put|append)\b/.test(each) && /:key /.test(each)) ? 'porcupine-kv' : 'edn';
}

/** Parses JSON without preserving the precision of large numbers. Returns undefined if it is invalid. */
function parseLoosely(text: string): object | undefined {
  try {
    return JSON.parse(text) as object;
  } catch {
    return undefined;
  }
}

function formatOfJson(value: object): HistoryFormat {
  if (Array.isArray(value)) return Array.isArray(value[0]) ? 'sessions' : 'json';
  if ('type' in value || ':type' in value) return 'json';
  const hasSessions = 'sessions' in value || 'data' in value;
  // An operation can have an extra field called `sessions` or `data`, so check for `f` too.
  return hasSessions && !('f' in value) ? 'sessions' : 'jsonl';
}
