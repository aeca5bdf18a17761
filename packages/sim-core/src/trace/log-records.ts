/** Parses JSON log lines from loggers such as pino, bunyan and winston, and classifies log lines by template. */
import { tryParseJson } from '../values/json.ts';

export interface LogRecord {
  /** The log message, followed by any fields other than standard ones such as `level`, `time` and `pid`. */
  readonly text: string;
  /** Whether the log level is below `warn`. */
  readonly isRoutine: boolean;
  /** The log message combined with the attached error's message. Absent if there is no `err` or `error` field. */
  readonly error?: string;
}

const JSON_LINE = /^\{.*\}\s*$/;
const COMMON_FIELDS = new Set(['level', 'msg', 'message', 'time', 'timestamp', 'pid', 'hostname', 'v']);
/** The numeric value of the `warn` level in pino and bunyan. */
const WARNING = 40;
const ROUTINE_LEVEL = /^(?:trace|silly|debug|verbose|http|info)$/i;

/** Returns undefined unless the line is a JSON object with a level and a message. */
export function readLogRecord(line: string): LogRecord | undefined {
  const fields: Record<string, unknown> = JSON_LINE.test(line) ? (tryParseJson(line) ?? {}) : {};
  const { level, msg, message = msg } = fields;
  if (level === undefined || typeof message !== 'string') return undefined;
  const others = Object.entries(fields).filter(([name]) => !COMMON_FIELDS.has(name));
  const attached = fields['err'] ?? fields['error'];
  const reason: unknown = Object(attached).message ?? attached;
  return {
    ...(typeof reason === 'string' && { error: message.includes(reason) ? message : `${message}: ${reason}` }),
    text: others.length === 0 ? message : `${message} ${JSON.stringify(Object.fromEntries(others))}`,
    isRoutine: typeof level === 'number' ? level < WARNING : typeof level === 'string' && ROUTINE_LEVEL.test(level),
  };
}

const MAX_KIND_LENGTH = 160;

/**
 * Reduces a log line to a template that is shared by all lines from the same log statement (He et al., ICWS 2017). Each
 * sequence of words that contain digits becomes `*`, as in `* election won: term=*`.
 */
export function kindOfLine(line: string): string {
  return (readLogRecord(line)?.text ?? line)
    .replace(/[\p{L}\d_]+/gu, (word) => (/\d/.test(word) ? '*' : word))
    .replace(/\*(?:[ ,.:/+-]*\*)+/g, '*')
    .slice(0, MAX_KIND_LENGTH)
    .trimEnd();
}
