/** Line coverage for the user's files. In the test programs, each comment is that line's expected hit count. */
import path from 'node:path';
import { buildSync } from 'esbuild';
import { describe, expect, it } from 'vitest';
import { callFromEventLoop, runSeed, SECOND, type RunReport, type Scenario } from '@barksim/sim-core';
import { testProcess } from '../support/test-process.ts';
import { processOf, scenarioOf, writeFiles } from '../support/run-programs.ts';

const run = (scenario: Scenario, codeCoverage = true): Promise<RunReport> =>
  callFromEventLoop(() => runSeed(scenario, '1', { codeCoverage, strict: true }));

/** Returns the coverage keyed by file name. */
async function coverageOf(folder: string, main: string): Promise<Record<string, any>> {
  const { violations, codeCoverage = {} } = await run(scenarioOf({ a: testProcess(path.join(folder, main)) }));
  expect(violations).toEqual([]);
  return Object.fromEntries(
    Object.entries(codeCoverage).map(([file, counts]) => [path.relative(folder, file), counts]),
  );
}

function expectedLines(text: string): Record<string, number> {
  const counts = text.split('\n').map((line, at) => [at + 1, Number(/\/\/ (\d+)$/.exec(line)?.[1])] as const);
  return Object.fromEntries(counts.filter(([, count]) => !Number.isNaN(count)));
}

const BODY = `
function load() {
  'use strict'
  try { // 1
    const text = fs.readFileSync('missing', 'utf8') // 1
    return JSON.parse(text) // 0
  } catch {
    return {} // 1
  }
}
const state = load(); // 1
fs.existsSync('missing'); // 1
outer: for (const n of [1, 2, 3]) // 1
  if (n === 4) // 3
    break outer; // 0
  else if (n === 2) // 3
    continue outer; // 1
  else
    state[n] = n; // 2
switch (state[1]) { // 1
  case 0:
    console.log('none'); // 0
  default:
    console.log('some'); // 1
}
Object.keys(state) // 1
  .map((key) => ({ key })) // 2
  .filter(() => false) // 2
  .forEach((entry) => console.log(entry)); // 0
class Waiter { // 1
  async wait() {
    await new Promise(() => {}); // 1
    console.log('never'); // 0
  }
}
void new Waiter().wait(); // 1
`;
const ES_MODULE = `import fs from 'node:fs';\n\nexport const limit = 1; // 1${BODY}export { state };\n`;
const TYPESCRIPT = `interface Job {\n  id: number;\n}\n\ntype Id = Job['id'];\n${ES_MODULE}`;

describe('line counts', () => {
  it.each([
    ['main.cjs', `#!/usr/bin/env node\nconst fs = require('node:fs'); // 1${BODY}`],
    ['main.cjs', `const fs = require('node:fs'); // 1${BODY}void import('node:os'); // 1`],
    ['main.mjs', ES_MODULE],
    ['main.mts', TYPESCRIPT],
    ['main.cts', TYPESCRIPT],
  ])('are correct for %s', async (name, text) => {
    const coverage = await coverageOf(writeFiles({ [name]: text }), name);
    expect(coverage[name].lines).toEqual(expectedLines(text));
  });

  it.each([
    ['linked', 'esm', 'mjs'],
    ['inline', 'cjs', 'cjs'],
  ] as const)("map back to the source if a bundle's source map is %s", async (sourcemap, format, extension) => {
    const folder = writeFiles({ 'src/main.ts': TYPESCRIPT });
    const entry = path.join(folder, 'src/main.ts');
    const outfile = path.join(folder, `dist/main.${extension}`);
    buildSync({ entryPoints: [entry], outfile, bundle: true, platform: 'node', format, sourcemap });
    const coverage = await coverageOf(folder, `dist/main.${extension}`);
    expect(Object.keys(coverage)).toEqual([path.join('src', 'main.ts')]);
    expect(Object.values(coverage)[0].lines).toMatchObject(expectedLines(TYPESCRIPT));
  });

  it('exclude dependencies and test files', async () => {
    const folder = writeFiles({
      'main.test.cjs': `require('package'); require('./own.cjs');`,
      'own.cjs': 'console.log(1);',
      'node_modules/package/index.js': 'console.log(2);',
    });
    expect(Object.keys(await coverageOf(folder, 'main.test.cjs'))).toEqual(['own.cjs']);
  });

  it('are summed across nodes and restarts', async () => {
    const program = processOf('a', 'setInterval(() => {}, 1000);');
    const faults = [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }] as const;
    const { codeCoverage = {} } = await run(scenarioOf({ a: program, b: program }, { faults }));
    expect(Object.values(codeCoverage)).toEqual([{ lines: { 1: 3 }, handlers: {} }]);
  });
});

const HANDLERS = `import { EventEmitter } from 'node:events';
const ignore = () => {};
for (const error of [null, FAILS ? new Error('failed') : null]) {
  const settled = error === null ? Promise.resolve() : Promise.reject(error);
  try {
    await settled;
  } catch {}
  settled
    .then(() => {})
    .catch(() => {});
  settled.catch(ignore);
  settled.then(ignore, function () { 'use strict' });
  const emitter = new EventEmitter().on('data', ignore).on('error', ignore);
  emitter.once('error', (reason) => console.log(reason));
  emitter.onerror = () => {};
  const middleware = (err, req, res, next) => {};
  if (error) emitter.emit('error', error), emitter.onerror(), middleware();
  if (!error) ignore();
  else ignore();
  if (!error) ignore();
  settled.then(ignore, undefined).catch(ignore).toString();
}`;

describe('error handlers in code coverage', () => {
  it.each([
    ['main.mjs', 0],
    ['main.mts', 1],
  ])('are found in %s, and each runs %i times', async (name, count) => {
    const coverage = await coverageOf(writeFiles({ [name]: HANDLERS.replace('FAILS', String(count)) }), name);
    const found = Object.entries(coverage[name].handlers).map(([key, runs]) => [key.replace(/:\d+/, ''), runs]);
    expect(Object.fromEntries(found)).toEqual({
      '4 !error ? … : …': count,
      '7 catch': count,
      '10 .catch(…)': count,
      '11 .catch(…)': count,
      '12 .then(…, …)': count,
      "13 .on('error', …)": count,
      "14 .once('error', …)": count,
      '15 .onerror': count,
      '16 error middleware': count,
      '17 if (error)': count,
      '18 if (!error) … else': count,
      '21 .catch(…)': count,
    });
  });
});

describe('a run with code coverage', () => {
  it.each(['main.cjs', 'main.mts'])('leaves stack traces, functions and listeners unchanged in %s', async (name) => {
    const text = `const twice = (n) => { if (n) return [n].map((each) => new Error(each).stack); };
      const emitter = new (process.getBuiltinModule('node:events'))().on('error', twice);
      const seen = [twice(1), String(twice), emitter.off('error', twice).listenerCount('error')];
      Promise.reject(1).catch(twice).then((stack) => { throw new Error(JSON.stringify([seen, stack])); });`;
    const scenario = scenarioOf({ a: testProcess(path.join(writeFiles({ [name]: text }), name)) });
    const counted = await run(scenario);
    const plain = await run(scenario, false);
    expect(plain.violations[0]?.seen).toContain(`at twice (/app/${name}:`);
    expect(counted.violations).toEqual(plain.violations);
    expect(counted.fingerprint).toBe(plain.fingerprint);
    expect(plain.codeCoverage).toBeUndefined();
  });
});
