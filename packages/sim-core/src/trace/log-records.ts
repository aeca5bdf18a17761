/** Reads the lines of a log: the JSON of loggers such as pino, bunyan and winston, and the kind of any line. */

export interface LogRecord {
  /** The message, and then the fields that the story does not already have. */
  readonly text: string;
  /** Whether the level is below that of a warning. */
  readonly isRoutine: boolean;
  /** The message, and that of the attached error. Missing if the record has no field `err` or `error`. */
  readonly error?: string;
}

const JSON_LINE = /^\{.*\}\s*$/;
const COMMON_FIELDS = new Set(['level', 'msg', 'message', 'time', 'timestamp', 'pid', 'hostname', 'v']);
/** The number of the level `warn` in pino and bunyan. */
const WARNING = 40;
const ROUTINE_LEVEL = /^(?:trace|silly|debug|verbose|http|info)$/i;

/** Returns undefined unless the line is a JSON object with a level and a message. */
export function readLogRecord(line: string): LogRecord | undefined {
  const fields = JSON_LINE.test(line) ? parseObject(line) : {};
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

function parseObject(json: string): Record<string, unknown> {
  try {
    return JSON.parse(json) as Record<string, unknown>;
  } catch {
    return {};
  }
}

const MAX_KIND_LENGTH = 160;

/**
 * Returns what the lines of one statement in the source have in common. Each run of words with digits becomes `*`, as in
 * `* election won: term=*`. Log parsers call this a template (He et al., ICWS 2017).
 */
export function kindOfLine(line: string): string {
  return (readLogRecord(line)?.text ?? line)
    .replace(/[\p{L}\d_]+/gu, (word) => (/\d/.test(word) ? '*' : word))
    .replace(/\*(?:[ ,.:/+-]*\*)+/g, '*')
    .slice(0, MAX_KIND_LENGTH)
    .trimEnd();
}
