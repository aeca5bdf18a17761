import { MalformedHistory } from '../history/malformed-history.ts';

/**
 * Formats of history files.
 *
 * - `jsonl`: barksim's own format, one JSON object per operation
 * - `edn`, `json`: events of Jepsen, Knossos and Elle
 * - `porcupine-kv`, `porcupine-etcd`: Porcupine's test data
 * - `sessions`: transactions by session, as JSON of barksim or dbcop
 * - `hist`: transactions by session, in dbcop's text notation
 */
export const HISTORY_FORMATS = ['jsonl', 'edn', 'json', 'porcupine-kv', 'porcupine-etcd', 'sessions', 'hist'] as const;
/** The format of a history file. */
export type HistoryFormat = (typeof HISTORY_FORMATS)[number];

/** Infers the format from the first lines. Throws MalformedHistory if they match no format. */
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
    const expected = 'EDN or JSON maps, a Jepsen log, or JSON lines; if the file is one of these, name its format';
    throw new MalformedHistory(1, `unknown format: the file begins with "${first.slice(0, 60)}"`, expected);
  }
  const firstElement = first.replace(/^\[(?=\s*\{)/, '').replace(/,$/, '');
  const json = parseLoosely(firstElement) ?? parseLoosely(text);
  if (json !== undefined) return formatOfJson(json);
  // The reader will say what is wrong with this JSON.
  if (/^\{\s*"/.test(first)) return 'jsonl';
  return lines.some((each) => /:f :(?:get|put|append)\b/.test(each) && /:key /.test(each)) ? 'porcupine-kv' : 'edn';
}

/** Rounds large numbers. Returns undefined if the text is not JSON. */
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
  // An operation may have extra fields with any name.
  return hasSessions && !('f' in value) ? 'sessions' : 'jsonl';
}
