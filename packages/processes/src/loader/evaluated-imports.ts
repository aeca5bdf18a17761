/** Makes `import()` work inside `eval` and `Function`. Node.js only lets us intercept such imports behind a flag. */
import jsTokens from 'js-tokens';

/** Compiled modules call this function for `import()`. */
export const DYNAMIC_IMPORT = '__vite_ssr_dynamic_import__';
/** Compiled modules call this instead of `Function`. Both names have the same length, so columns don't shift. */
export const FUNCTION = '__Func__';

const IMPORT_CALL = /(?<![\w$.])import(?=\s*\()/g;
const IGNORED = /Comment$|^WhiteSpace$|^LineTerminatorSequence$/;
const TEXT = /^['"`]/;

/** Rewrites a module so that an `import()` in a string passed to `Function` or `eval` uses barksim's loader. */
export function redirectEvaluatedImports(code: string): string {
  if (code.search(IMPORT_CALL) < 0 || !/\b(?:Function|eval)\(/.test(code)) return code;
  const all = [...jsTokens(code)].map(({ type, value }) => ({ type, value }));
  const tokens = all.filter(({ type }) => !IGNORED.test(type));
  for (const [at, token] of tokens.entries()) {
    const before = tokens[at - 1]?.value;
    const argument = tokens[at + 2];
    if (before === '.' || tokens[at + 1]?.value !== '(' || argument === undefined) continue;
    const hasText = TEXT.test(argument.value);
    // Without `new` or a string argument, this could be the definition of a method named `Function`.
    if (token.value === 'Function' && (before === 'new' || hasText)) token.value = FUNCTION;
    if (token.value === 'eval' && hasText) argument.value = argument.value.replace(IMPORT_CALL, DYNAMIC_IMPORT);
  }
  return all.map(({ value }) => value).join('');
}

/** Creates a module's replacement for the `Function` constructor. */
export function createFunctionConstructor(importDynamically: (specifier: string) => unknown): unknown {
  // Not an arrow function, because modules call it with `new`.
  return function createFunction(...texts: unknown[]): unknown {
    // Rewrite before compiling. V8 caches the text, so a program that compiled it later would get the real `import()`.
    const rewritten = texts.map((text) => String(text).replace(IMPORT_CALL, DYNAMIC_IMPORT));
    // oxlint-disable-next-line typescript/no-implied-eval -- the program itself called `Function`
    const created = new Function(...rewritten);
    const code = Function.prototype.toString.call(created);
    if (!code.includes(DYNAMIC_IMPORT)) return created;
    // oxlint-disable-next-line typescript/no-implied-eval -- as above
    return new Function(DYNAMIC_IMPORT, `return ${code}`)(importDynamically);
  };
}
