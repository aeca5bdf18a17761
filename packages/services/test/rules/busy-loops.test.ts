/** An infinite loop in a program is a violation. All other loops behave as they do in Node.js. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { expect, it, onTestFinished } from 'vitest';
import { IS_LONG_RUN, sampled, SLOW } from '../../../../testing/test-kit.ts';
import { runPrograms, scenarioOf } from '../support/run-programs.ts';

const LOOPS = [
  ['while', 'while (true);'],
  ['do', 'do {} while (true);'],
  ['for', 'for (;;) {}'],
  ['for with a step of 0', 'for (let at = 0; at < 1; at += 0);'],
  ['a loop with a label', 'again: while (true) for (const each of [1]) continue again;'],
  ['a generator', 'for (const each of (function* () { while (true) yield; })());'],
  ['a loop that catches errors', 'for (;;) try { while (true); } catch {}'],
  ['a loop that would await', 'while (true) if (Number.isNaN(0)) await null;'],
];

it.each(sampled(LOOPS, 1))('reports %s, with its line', async (_what, loop) => {
  const { report } = await runPrograms({ server: `setTimeout(async () => {\n  ${loop}\n}, 1_000);` });
  expect(report.violations[0]).toMatchObject({
    property: 'process/no-busy-loop',
    seen: expect.stringMatching(/iterations of the loop at .*server\.ts:2$/),
  });
});

it('reports the line inside a package, and stops at the same iteration in every run', SLOW, async () => {
  const files = { 'node_modules/spin/index.js': 'module.exports = (state) => {\n  while (true) state.count += 1\n}' };
  const main = `
    import spin from 'spin';
    const state = { count: 0 };
    spin(state);`;
  const first = await runPrograms({ main }, { files });
  const second = await runPrograms({ main }, { files });
  expect(first.report.violations[0]!.seen).toMatch(/spin\/index\.js:2$/);
  expect(second.report.fingerprint).toBe(first.report.fingerprint);
});

it("stops a loop that catches its process's exit", async () => {
  const { report } = await runPrograms({ main: 'for (;;) try { process.exit(0); } catch {}' });
  expect(report.violations).toEqual([]);
});

const LONG_LOOPS = [
  ['a long computation', 'let n = 0; for (let at = 0; at < 9e7; at++) n++; return n', '90000000'],
  ['a long while loop', 'let n = 0; while (n < 9e7) n++; return n', '90000000'],
  ['many short loops', 'let n = 0; while (n < 2e8) { let k = 1e3; while (k--) n++ } return n', '200000000'],
];

it.each([
  ...(IS_LONG_RUN ? LONG_LOOPS : []),
  ['labels', 'let n = 0; a: b: while (n < 3) for (;;) { n++; continue a } return n', '3'],
  ['a loop before else', 'let n = 0; if (n) while (n) n--; else do n++; while (n < 2) return n', '2'],
  ['a loop in a string', 'return "while (true);"', 'while (true);'],
  ['a loop in a template', 'return `${/`/.source + `while (a);`} for (;;);`', '`while (a); for (;;);'],
  ['a loop after a regular expression', `if (1) /'/.test(''); return 4 / 2 + '/ while (a);'`, '2/ while (a);'],
  ['a method named while', 'return { while(n) { return n } }.while(1)', '1'],
  ["a function's source", 'return (0, eval)(`(${() => { let n = 0; while (n < 5e3) n++; return n }})`)()', '5000'],
])('does not change %s', async (_what, body, result) => {
  const files = { 'compute.cjs': `module.exports = () => { ${body} }` };
  const { output } = await runPrograms(
    { main: `import compute from './compute.cjs'; console.log(compute());` },
    { files },
  );
  expect(output['main']).toEqual([result]);
});

const SELF_CALLS = [
  ['process.nextTick', 'process.nextTick(spin)'],
  ['queueMicrotask', 'queueMicrotask(spin)'],
  ['await', 'for (;;) await null'],
  ['setImmediate', 'setImmediate(spin)'],
];

it.each(sampled(SELF_CALLS, 2))('reports a process that only calls itself with %s', async (_name, call) => {
  // This makes Node.js track promises, so it notices if one is interrupted behind its back.
  const storage = new AsyncLocalStorage();
  storage.enterWith('test');
  onTestFinished(() => storage.disable());
  const scenario = scenarioOf({ server: `setTimeout(async function spin() {\n  ${call};\n}, 1_000);` });
  const { violations } = await callFromEventLoop(() => runSeed(scenario, '1'));
  expect(violations[0]).toMatchObject({
    property: 'process/no-busy-loop',
    seen: expect.stringMatching(/in a row, .* at .*server\.ts:2$/),
  });
});
