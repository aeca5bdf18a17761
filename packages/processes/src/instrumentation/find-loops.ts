/**
 * Finds the `while`, `do` and `for (;;)` loops in a module. Full parsing would make a large program's first run a third
 * slower, so this scanner just skips comments and literals and matches brackets. As a result, it mistakes a method
 * named `while` for a loop.
 */

export interface Loop {
  /** The offset of the loop's first label, or of its keyword if it has no label. */
  readonly start: number;
  /** The offset of the loop's condition. */
  readonly condition: number;
  readonly hasCondition: boolean;
}

const COMMENT = /\/\/.*|\/\*[^]*?\*\//;
const STRING = /'[^'\\\n]*(?:\\\r?[^][^'\\\n]*)*'|"[^"\\\n]*(?:\\\r?[^][^"\\\n]*)*"/;
const KEYWORD = /\b(?<![$.#])(?:(?:if|for|while)\s*\(|do(?![\w$]|\s*[:=,]))/;
const TOKEN = new RegExp(`[\`{}();]|${COMMENT.source}|/|${STRING.source}|${KEYWORD.source}`, 'g');
/** The text of a template literal, up to its end or its next expression. */
const TEMPLATE_TEXT = /[^`\\$]*(?:(?:\\[^]|\$(?!\{))[^`\\$]*)*(?:`|\$\{)/y;
const REST_OF_REGEXP = /(?:[^/\\[\n]|\\.|\[(?:[^\]\\\n]|\\.)*\])+\//y;
const AFTER_WORD_OR_LITERAL = /(?<=[\w$)\]'"`\u0080-\uffff]|\+\+|--)/;
const NOT_AFTER_KEYWORD = /(?<!(?<![\w$.])(?:await|case|delete|do|else|in|of|return|throw|typeof|void|yield))/;
/** Matches where a slash would be a division operator rather than the start of a regular expression. */
const AFTER_VALUE = new RegExp(AFTER_WORD_OR_LITERAL.source + NOT_AFTER_KEYWORD.source, 'y');
/** Captures the labels just before a loop's keyword, such as `outer:` in `outer: while (…)`. */
const AFTER_LABELS = /(?<=(?:^|[;:{})\n]|\belse )[ \t]*((?:(?!default\b)[\w$]+\s*:\s*)+))/y;

interface Bracket {
  /** The opening token, such as `{` or `for (`. An expression in a template literal counts as a bracket too. */
  readonly token: string;
  readonly start: number;
  readonly semicolons: number[];
  /** The offsets of the `do` loops directly inside this pair of brackets whose `while` hasn't been seen yet. */
  readonly openLoops: number[];
}

export function findLoops(code: string): Loop[] {
  const loops: Loop[] = [];
  const brackets: Bracket[] = [{ token: '', start: 0, semicolons: [], openLoops: [] }];
  /** Maps each comment's end offset to its start offset. */
  const comments = new Map<number, number>();
  let endOfHeader = -1;
  const matchAt = (pattern: RegExp, at: number): RegExpExecArray | null => {
    pattern.lastIndex = at;
    return pattern.exec(code);
  };
  const isBlank = (start: number, end: number): boolean => skipBack(code, comments, end) <= start;
  const withLabels = (start: number): number => start - (matchAt(AFTER_LABELS, start)?.[1]!.length ?? 0);

  for (let at = 0, match; (match = matchAt(TOKEN, at)) !== null;) {
    const [token] = match;
    const start = match.index;
    const inner = brackets.at(-1)!;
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
