import vm from 'node:vm';
import { expect, test } from 'vitest';
import { addLineStops, TRACKER, type StopTracker } from '../../src/code-coverage/line-stops.ts';

/** Runs the body of an async function. Returns its result and the lines where it stopped. */
async function run(
  body: string,
  hasStops: boolean,
  tracksReads = false,
): Promise<{ result: unknown; lines: number[] }> {
  const lines: number[] = [];
  const tracker: StopTracker = {
    addModule() {},
    enter() {},
    reach: (_call, line) => void lines.push(line),
    read: (_call, _site, value) => value,
    leave: (_call, value) => value,
    resume: (_call, value) => value,
  };
  const code = `(async function () { ${body} })()`;
  const locate = (line: number, column: number) => ({ file: 'a.js', line, column });
  const compiled = hasStops
    ? addLineStops(code, { sourceType: 'commonjs', locate, stopsAtTopLevel: false, tracksReads })
    : code;
  return { result: JSON.stringify(await vm.runInNewContext(compiled, { [TRACKER]: tracker })), lines };
}

test.each([
  [
    'a yield without a value',
    'function* g() { const a = yield; yield\n yield a; } const i = g(); i.next(); i.next(3); return i.next();',
  ],
  ['a delegating yield', 'function* g() { return yield* [1, 2]; } return [...g()];'],
  ['a division by an await', 'return 6/await 2;'],
  ['an await that rejects', 'try { await Promise.reject(1); } catch (error) { return error; }'],
  [
    'a function and a variable with the same name',
    'function f() { var g; function g() { return 1; } return g(); } return f();',
  ],
  [
    'a function that is declared twice',
    "function f() { 'use strict'; function g() {} function g() { return 2; } return g(); } return f();",
  ],
  ['a call before the declaration', 'return g(); function g() { return 1; }'],
  [
    'a loop over an async iterator',
    'let sum = 0; outer: for await (const n of [1, 2, 3]) if (n > 2) break outer; else sum += n; return sum;',
  ],
  [
    'a derived class',
    'class A { a = () => 1; static { this.b = 2; } } ' +
      'class B extends A { constructor() { super(); } } return [new B().a(), B.b];',
  ],
  ['lines without semicolons', 'let a = 1\n;[a] = [2]\nif (a) a++\nelse a--\ndo a++\nwhile (a < 5)\nreturn a'],
  ['an arrow function that returns an object', 'return await (async (a) => ({ a: await a }))(1);'],
  ['an optional chain', 'const a = null; return [a?.b.c(), a?.().d(), (a?.b ?? [1]).at(0)];'],
  ['a method that uses this', 'const a = { b: { n: 1, f() { return this.n; } } }; return [a.b.f(), (a.b.f)()];'],
  ['a default parameter', 'const n = 2; function f(a = n + 1, { b = a } = {}) { return b; } return f();'],
  ['typeof and delete', 'const a = { b: 1 }; delete a.b; return [typeof missing, { a }];'],
  ['destructuring assignments', 'let a, b = {}; [a, ...b.c] = [1, 2]; ({ x: b.d } = { x: a }); return b;'],
  ['a condition with a comma', 'let a = 0; if (a, 1) return 6/a; return 2;'],
])('adding stops does not change the result of code with %s', async (_name, body) => {
  const { result, lines } = await run(body, true);
  expect(result).toBe((await run(body, false)).result);
  expect((await run(body, true, true)).result).toBe(result);
  expect(lines).not.toEqual([]);
});

test("stops once per line, once per loop iteration, and at a function's closing brace", async () => {
  const { lines } = await run('let a = 0; a += 1;\nfor (const n of [1, 2])\n a += n;\n', true);
  expect(lines).toEqual([1, 2, 3, 3, 4]);
});
