/**
 * Finds the loops of a module that have a condition. A parser would add a third to the first run of a large program, so
 * this only skips comments and literals, and matches brackets. It takes a method named `while` for a loop.
 */

export interface Loop {
  /** The position of its first label, or of its keyword. */
  readonly start: number;
  /** The position of its condition. */
  readonly condition: number;
  readonly hasCondition: boolean;
}

const COMMENT = /\/\/.*|\/\*[^]*?\*\//;
const STRING = /'[^'\\\n]*(?:\\\r?[^][^'\\\n]*)*'|"[^"\\\n]*(?:\\\r?[^][^"\\\n]*)*"/;
const KEYWORD = /\b(?<![$.#])(?:(?:if|for|while)\s*\(|do(?![\w$]|\s*[:=,]))/;
const TOKEN = new RegExp(`[\`{}();]|${COMMENT.source}|/|${STRING.source}|${KEYWORD.source}`, 'g');
/** The text of a template, up to its end or its next expression. */
const TEMPLATE_TEXT = /[^`\\$]*(?:(?:\\[^]|\$(?!\{))[^`\\$]*)*(?:`|\$\{)/y;
const REST_OF_REGEXP = /(?:[^/\\[\n]|\\.|\[(?:[^\]\\\n]|\\.)*\])+\//y;
/** Matches at a position after which a slash divides. */
const AFTER_VALUE =
  /(?<=[\w$)\]'"`\u0080-\uffff]|\+\+|--)(?<!(?<![\w$.])(?:await|case|delete|do|else|in|of|return|throw|typeof|void|yield))/y;
/** Matches at the keyword of a loop that has labels. */
const AFTER_LABELS = /(?<=(?:^|[;:{})\n]|\belse )[ \t]*((?:(?!default\b)[\w$]+\s*:\s*)+))/y;

interface Bracket {
  /** Its token, such as `{` or `for (`. A template counts as a bracket while it has an open expression. */
  readonly token: string;
  readonly start: number;
  readonly semicolons: number[];
  /** The positions of the `do` loops in it that still lack their `while`. */
  readonly openLoops: number[];
}

export function findLoops(code: string): Loop[] {
  const loops: Loop[] = [];
  const brackets: Bracket[] = [{ token: '', start: 0, semicolons: [], openLoops: [] }];
  /** The starts of the comments, by their ends. */
  const comments = new Map<number, number>();
  let endOfHeader = -1;
  const matchAt = (pattern: RegExp, at: number): RegExpExecArray | null => {
    pattern.lastIndex = at;
    return pattern.exec(code);
  };
  const isBlank = (start: number, end: number): boolean => skipBack(code, comments, end) <= start;
  const withLabels = (start: number): number => start - (matchAt(AFTER_LABELS, start)?.[1]!.length ?? 0);

  for (let at = 0, match; (match = matchAt(TOKEN, at)) !== null;) {
    const [[token], start, inner] = [match, match.index, brackets.at(-1)!];
    at = start + token.length;
    if (token === ';') {
      inner.semicolons.push(at);
    } else if (token === '`' || (token === '}' && inner.token === '`')) {
      if (token === '}') brackets.pop();
      const text = matchAt(TEMPLATE_TEXT, at)?.[0] ?? '';
      at += text.length;
      if (text.endsWith('{')) brackets.push({ token: '`', start, semicolons: [], openLoops: [] });
    } else if (token === '}' || token === ')') {
      if (brackets.length > 1) brackets.pop();
      if (inner.token.length > 1) endOfHeader = at;
      const [condition, update] = inner.semicolons;
      if (!inner.token.startsWith('for') || update === undefined) continue;
      const hasCondition = !isBlank(condition!, update - 1);
      loops.push({ start: withLabels(inner.start), condition: condition!, hasCondition });
    } else if (token === '/') {
      const before = skipBack(code, comments, start);
      if (before === endOfHeader || matchAt(AFTER_VALUE, before) === null)
        at += matchAt(REST_OF_REGEXP, at)?.[0].length ?? 0;
    } else if (token.startsWith('/')) {
      comments.set(at, start);
    } else if (token === 'do') {
      inner.openLoops.push(start);
    } else if (token === '{' || token.endsWith('(')) {
      brackets.push({ token, start, semicolons: [], openLoops: [] });
      if (token.startsWith('while'))
        loops.push({ start: withLabels(inner.openLoops.pop() ?? start), condition: at, hasCondition: true });
    }
  }
  return loops;
}

/** Returns the end of the last token before a position. */
function skipBack(code: string, comments: ReadonlyMap<number, number>, position: number): number {
  let at = position;
  while (comments.has(at) || /\s/.test(code[at - 1] ?? '')) at = comments.get(at) ?? at - 1;
  return at;
}
