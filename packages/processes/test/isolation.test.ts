/** A process's changes to built-in objects are visible only to that process. */
import { EventEmitter } from 'node:events';
import v8 from 'node:v8';
import vm from 'node:vm';
import { describe, expect, it, onTestFinished } from 'vitest';
import { callFromEventLoop, runSeed, SECOND, type Observer } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import { sampled } from '../../../testing/test-kit.ts';
import { isProgramRunning, outsideOfGuests } from '../src/guest/current-guest.ts';
import { runPrograms, scenarioOf } from './support/run-programs.ts';

const IMPORTS = `
  import buffer from 'node:buffer';
  import { channel } from 'node:diagnostics_channel';
  import { EventEmitter } from 'node:events';
  import http from 'node:http';
  import path from 'node:path';
  import stream from 'node:stream';
  import timers from 'node:timers';
  import util from 'node:util';
  import zlib from 'node:zlib';`;

/** A statement, and an expression that is true after it. */
const CHANGES: readonly (readonly [change: string, isChanged: string])[] = [
  [`Array.prototype.last = () => 1`, `'last' in []`],
  [`Object.prototype.get = 1`, `'get' in {}`],
  [`Object.defineProperty(String.prototype, 'fixed2', { value: 1 })`, `'fixed2' in String.prototype`],
  [`Object.defineProperties(Map, { fixed: { get: () => 1 } })`, `Map.fixed === 1`],
  [
    `Reflect.defineProperty(Math, 'abs', { writable: false })`,
    `!Reflect.getOwnPropertyDescriptor(Math, 'abs').writable`,
  ],
  [`Number.__defineGetter__('EPSILON2', () => 1)`, `Number.EPSILON2 === 1`],
  [`Object.setPrototypeOf(Atomics, { inherited: 1 })`, `Atomics.inherited === 1`],
  [`delete Array.prototype.copyWithin`, `[].copyWithin === undefined`],
  [`delete Intl.Locale.prototype.script`, `!('script' in Intl.Locale.prototype)`],
  [`Reflect.getMetadata = () => 1`, `Reflect.getMetadata !== undefined`],
  [`Date.now = () => 42`, `Date.now() === 42`],
  [`Math.random = () => 2`, `Math.random() === 2`],
  [`JSON.rawText = 1`, `JSON.rawText === 1`],
  [`Promise = class Own extends Promise {}`, `Promise.name === 'Own'`],
  [`Error.stackTraceLimit = 3`, `Error.stackTraceLimit === 3`],
  [`Symbol.observable = Symbol()`, `Symbol.observable !== undefined`],
  [`Buffer.prototype[Symbol.for('mark')] = 1`, `Symbol.for('mark') in Buffer.alloc(0)`],
  [`globalThis.Buffer = class Own extends Buffer {}`, `Buffer.name === 'Own'`],
  [`Response.prototype.mark = 1`, `'mark' in new Response()`],
  [`globalThis.fetch = () => 'wrapped'`, `fetch.toString().includes('wrapped')`],
  [`Object.defineProperty(globalThis, 'navigator', { value: 1 })`, `navigator === 1`],
  [`globalThis.structuredClone = () => 'own'`, `structuredClone(1) === 'own'`],
  [`Function('return this')().found = 1`, `globalThis.found === 1`],
  [`Function('undeclared = 1')()`, `typeof undeclared === 'number'`],
  [`globalThis[Symbol.for('registry')] = 1`, `Symbol.for('registry') in globalThis`],
  [`EventEmitter.prototype.mark = 1`, `'mark' in new EventEmitter()`],
  [`EventEmitter.defaultMaxListeners = 3`, `new EventEmitter().getMaxListeners() === 3`],
  [`{ const { prototype } = http.ServerResponse; prototype.end = 1; }`, `http.ServerResponse.prototype.end === 1`],
  [`http.IncomingMessage.prototype.mark = 1`, `http.IncomingMessage.prototype.mark === 1`],
  [`http.STATUS_CODES[299] = 'Fine'`, `299 in http.STATUS_CODES`],
  [`util.isArray = 1`, `util.isArray === 1`],
  [`util.inspect.defaultOptions.depth = 9`, `util.inspect.defaultOptions.depth === 9`],
  [`path.mark = 1`, `path.mark === 1`],
  [`stream.setDefaultHighWaterMark(true, 3)`, `stream.getDefaultHighWaterMark(true) === 3`],
  [`zlib.gzipSync = 1`, `zlib.gzipSync === 1`],
  [`buffer.mark = 1`, `buffer.mark === 1`],
  [`http.METHODS[99] = 'FETCH'`, `http.METHODS.length === 100`],
  [`channel('orders').subscribe(() => {})`, `channel('orders').hasSubscribers`],
  [`timers.mark = 1`, `timers.mark === 1`],
];

describe.each([
  ['while it is loading', (change: string) => change],
  ['later', (change: string) => `setTimeout(() => { ${change} }, 100)`],
])('a change that a process makes %s', (_when, schedule) => {
  it.each(sampled(CHANGES, 12))('is visible only to that process: %s', async (change, isChanged) => {
    const report = `console.log(${isChanged})`;
    const programs = {
      changer: `${IMPORTS} ${report}; ${schedule(change)};
        setTimeout(() => ${report}, 500); setTimeout(() => {}, 9_000);`,
      other: `${IMPORTS} ${report}; setTimeout(() => ${report}, 300);`,
    };
    const faults = [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }] as const;
    const { output, report: run } = await runPrograms(programs, { faults, durationMicros: 4 * SECOND });
    expect(run.violations).toEqual([]);
    expect(output).toEqual({ changer: ['false', 'true', 'false', 'true'], other: ['false', 'false'] });
  });
});

it('the scenario and the test never see a change, and keep their own global variables', async () => {
  const scenario = scenarioOf({
    main: `
      import { EventEmitter } from 'node:events';
      import { expose } from 'barksim/inside';
      EventEmitter.prototype.mark = globalThis.mark = 1;
      expose('mark', () => mark + new EventEmitter().mark + process.pid);
      // Log enough to make the trace flush in the middle of this event.
      for (let i = 0; i < 300; i += 1) console.log(i);
      setInterval(() => {}, 1_000);`,
  });
  const variables = globalThis as { checks?: number };
  const seen = new Set<unknown>();
  const look = (): void => void seen.add('mark' in new EventEmitter() || 'mark' in globalThis);
  const afterEvent = (): void => {
    look();
    variables.checks = (variables.checks ?? 0) + 1;
  };
  const observer = (): Observer => ({ afterEvent, save: () => null, load() {} });
  const build: typeof scenario.build = (...args) => ({ ...scenario.build(...args), observer });
  const report = await callFromEventLoop(() => runSeed({ ...scenario, build }, '1', { trace: look }));
  look();
  expect(report.violations).toEqual([]);
  expect([...seen]).toEqual([false]);
  expect(variables.checks).toBeGreaterThan(8);
  delete variables.checks;
});

it('changes are undone even if they break core language features', async () => {
  const main = `
    const broken = () => { throw 'broken'; };
    Object.is = Reflect.ownKeys = Reflect.defineProperty = broken;
    Array.prototype.push = Map.prototype.get = Array.prototype[Symbol.iterator] = broken;`;
  await runPrograms({ main }).catch(() => {});
  expect(isProgramRunning()).toBe(false);
  expect((await runPrograms({ main: `console.log(...[1])` })).output).toEqual({ main: ['1'] });
});

it('a late change to an indirectly referenced object is reported as an error and undone', async () => {
  const main = `\nsetTimeout(() => (Object.getPrototypeOf([]).addedLate = 1), 100);`;
  await expect(runPrograms({ main })).rejects.toThrow(
    /^Array\.prototype\.addedLate \(.*main\.ts:2\) changed during the run/,
  );
  expect('addedLate' in []).toBe(false);
});

it('freezing a built-in object is refused, because it cannot be undone', async () => {
  const { report } = await runPrograms({ main: `Object.freeze({}); Object.freeze(Object.prototype);` });
  expect(report.violations[0]?.seen).toContain('freeze(Object.prototype): not available in a simulated process');
  expect(Object.isExtensible(Object.prototype)).toBe(true);
});

/** Statements that store a reference to `kept` in something that all processes share. */
const KEEPERS: Readonly<Record<string, string>> = {
  'a registry on Reflect': `
    const registry = (Reflect[Symbol.for('registry')] ??= []);
    registry.push(kept);`,
  'a wrapped method': `
    const { emit } = EventEmitter.prototype;
    EventEmitter.prototype.emit = function (...args) { return kept && emit.apply(this, args); };`,
  'an HTTP server': `
    http.createServer((_request, response) => kept && response.write('x')).listen(80);
    http.get('http://localhost/', (response) => kept && response.resume());`,
  'an AsyncLocalStorage': `Object.assign(new AsyncLocalStorage(), { kept }).enterWith(kept);`,
  'an async hook': `createHook({ init: () => kept }).enable();`,
  'the store of a diagnostics channel': `channel('orders').bindStore(new AsyncLocalStorage(), () => kept);`,
  'a diagnostics channel': `channel('orders').subscribe(() => kept);`,
};

v8.setFlagsFromString('--expose-gc');
const collectGarbage = vm.runInNewContext('gc') as () => void;

it.each(Object.entries(KEEPERS))('the memory of a process with %s is freed after its run', async (_what, keep) => {
  const main = `${IMPORTS}
    import { AsyncLocalStorage, createHook } from 'node:async_hooks';
    const kept = {};
    Math.abs.references.push(new WeakRef(kept));
    setInterval(() => kept, 1_000);
    ${keep}`;
  // Properties of a built-in method aren't isolated, so the process can pass references out this way.
  const references: WeakRef<object>[] = ((Math.abs as any).references = []);
  for (let run = 0; run < 4; run += 1) expect((await runPrograms({ main })).report.violations).toEqual([]);
  delete (Math.abs as any).references;
  expect(references).toHaveLength(4);
  // V8's caches might still retain the last run, and its background compiler an earlier one for a moment.
  async function countKept(): Promise<number> {
    await callFromEventLoop(collectGarbage);
    return references.slice(0, 3).filter((each) => each.deref() !== undefined).length;
  }
  await expect.poll(countKept, { timeout: 10_000 }).toBe(0);
});

it('a process keeps its changes when barksim briefly leaves the simulation to start a thread', async () => {
  Object.assign(Math, { startThread: () => outsideOfGuests(() => withoutGuards(() => undefined)) });
  onTestFinished(() => void Reflect.deleteProperty(Math, 'startThread'));
  const main = `globalThis.early = 1; Math.startThread(); globalThis.late = 2; console.log(globalThis.early, late);`;
  expect((await runPrograms({ main })).output['main']).toEqual(['1 2']);
  expect(globalThis).not.toHaveProperty('late');
});
