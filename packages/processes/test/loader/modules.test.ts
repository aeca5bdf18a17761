/** How programs are loaded. */
import { expect, it } from 'vitest';
import { SECOND } from '@barksim/sim-core';
import { runPrograms } from '../support/run-programs.ts';

it('reports the original TypeScript line in output and errors', async () => {
  const program = `interface Unused {
  a: number;
}

console.log('here');
setTimeout(() => {
  throw new Error('boom');
}, 5);`;
  const { rawOutput } = await runPrograms({ main: program });
  expect(rawOutput[0]).toMatch(/^here \(.*main\.ts:5\)$/);
  expect(rawOutput[1]).toMatch(/^uncaught Error: boom \(.*main\.ts:7\)$/);
});

it('reports source lines for packages and for code that awaits a failed request', async () => {
  const { report, rawOutput } = await runPrograms(
    {
      main: `import { say, sayLater } from './node_modules/chatty/index.js';
say('called');
sayLater();

interface Unused { a: number; }
async function load(): Promise<void> {
  await fetch('http://nowhere/');
}
setTimeout(load, 50);`,
    },
    {
      files: {
        'node_modules/chatty/index.js': `'use strict';
exports.say = (text) => console.log(text);
exports.sayLater = () => setTimeout(() => {
  console.log('later');
}, 10);`,
      },
    },
  );
  expect(rawOutput[0]).toMatch(/^called \(.*main\.ts:2\)$/);
  expect(rawOutput[1]).toMatch(/^later \(.*chatty\/index\.js:4\)$/);
  expect(report.violations[0]!.seen).toMatch(
    /^unhandled rejection: TypeError: fetch failed: .*ENOTFOUND nowhere \(.*main\.ts:7\)$/,
  );
});

it('gives a process fresh modules after each restart', async () => {
  const { output } = await runPrograms(
    { main: `import { next } from './count.ts'; console.log(next()); setInterval(() => {}, 1_000);` },
    {
      files: { 'count.ts': 'let count = 0; export const next = (): number => (count += 1);' },
      faults: [{ kind: 'crash', nodes: [0], at: SECOND, until: 2 * SECOND }],
    },
  );
  expect(output['main']).toEqual(['1', '1']);
});

it('supports imports between ES modules, CommonJS and JSON, including import() and top-level await', async () => {
  const { output } = await runPrograms(
    {
      main: `
        import common, { name } from './common.cjs';
        import * as all from './all.ts';
        const { default: data } = await import('./data.json');
        console.log(common.name === name, all.a, all.b, data.value, await common.load());
      `,
    },
    {
      files: {
        'common.cjs': `const process = require('process'); exports.name = process.argv0;
          exports.load = async () => (await import('./a.ts')).a;`,
        'all.ts': `export * from './a.ts'; export const b = await Promise.resolve('b');`,
        'a.ts': `export const a = 'a';`,
        'data.json': `{ "value": 7 }`,
      },
    },
  );
  expect(output['main']).toEqual(['true a b 7 a']);
});

it('lets CommonJS code require ES modules', async () => {
  const { output } = await runPrograms(
    { main: `import { sum } from './common.cjs'; console.log(sum);` },
    {
      files: {
        'common.cjs': `const { a, b } = require('./esm.mjs'); exports.sum = a + b;`,
        'esm.mjs': `import { sep } from 'node:path'; export * from './more.mjs'; export const a = sep;`,
        'more.mjs': `export const b = 'b';`,
      },
    },
  );
  expect(output['main']).toEqual(['/b']);
});

it("evaluates a module's imports first, even if they are circular", async () => {
  const { output } = await runPrograms(
    { main: `import { b } from './first.ts'; console.log(b);` },
    {
      files: {
        'first.ts': `import { a } from './second.ts'; export const b = a + 1;`,
        'second.ts': `import * as first from './first.ts'; export const a = 1; export const later = () => first.b;`,
      },
    },
  );
  expect(output['main']).toEqual(['2']);
});

it('evaluates modules that import each other', async () => {
  const { output } = await runPrograms(
    { main: `import { isEven } from './even.ts'; console.log(isEven(3));` },
    {
      files: {
        'even.ts': `import { isOdd } from './odd.ts';
          export const isEven = (n: number): boolean => n === 0 || isOdd(n - 1);`,
        'odd.ts': `import { isEven } from './even.ts';
          export const isOdd = (n: number): boolean => n !== 0 && isEven(n - 1);`,
      },
    },
  );
  expect(output['main']).toEqual(['false']);
});

it('hides what other code has registered on the global object', async () => {
  const symbol = Symbol.for('undici.globalDispatcher.1');
  (globalThis as any)[symbol] = 'real';
  const { output } = await runPrograms({ main: `console.log(globalThis[Symbol.for('undici.globalDispatcher.1')]);` });
  expect(output['main']).toEqual(['undefined']);
});

it('makes a new global variable visible only to the process that added it', async () => {
  const { output } = await runPrograms({
    main: `
      globalThis.visits = 1;
      globalThis.WebSocket = 'mine';
      visits += 1;
      setTimeout(() => console.log(visits, globalThis.visits, WebSocket), 20);
      setTimeout(() => console.log(delete globalThis.visits, typeof visits), 30);`,
    other: `setTimeout(() => console.log(typeof visits, 'visits' in globalThis), 10);`,
  });
  expect(output).toEqual({ main: ['2 2 mine', 'true undefined'], other: ['undefined false'] });
  expect(globalThis).not.toHaveProperty('WebSocket', 'mine');
});

it('finishes thread pool work within the run', async () => {
  const { output } = await runPrograms({
    main: `
      import { randomBytes, scrypt } from 'node:crypto';
      import { gzip, gunzipSync } from 'node:zlib';
      import { promisify } from 'node:util';
      console.log(String(gunzipSync(await promisify(gzip)('text'))));
      console.log((await promisify(scrypt)('password', 'salt', 4)).length, (await promisify(randomBytes)(8)).length);
      const { instance } = await WebAssembly.instantiate(new Uint8Array([0, 97, 115, 109, 1, 0, 0, 0]));
      console.log(instance instanceof WebAssembly.Instance);
    `,
  });
  expect(output['main']).toEqual(['text', '4 8', 'true']);
});

it('says which call is not available, and what to do', async () => {
  const { output } = await runPrograms({
    main: `import { execSync } from 'node:child_process';
      try { execSync('ls'); } catch (error) { console.log(error.message); }`,
  });
  expect(output['main']!.at(-1)).toMatch(/^child_process.execSync: not available in a simulated process; /);
});

it('supports decorators', async () => {
  const { output } = await runPrograms({
    main: `
      const seen: unknown[] = [];
      const mark = (...args: unknown[]): any =>
        void seen.push(args[1] ?? 'class', args[2] === undefined ? '' : typeof args[2]);
      const double = (_target: object, _key: string, descriptor: PropertyDescriptor) =>
        ({ ...descriptor, value: () => 2 * descriptor.value() });
      @mark
      class Service {
        constructor(private readonly count: number) {}
        @mark name = 'a';
        @double get() { return 21; }
        set(@mark value: string) {}
      }
      console.log(new Service(1).get(), new Service(1).name, seen.join());
    `,
  });
  expect(output['main']).toEqual(['42 a name,,set,number,class,']);
});

it("applies decorators through Reflect.decorate, and ignores a parameter decorator's result", async () => {
  const main = `
    Reflect.decorate = ([decorator], target, key, descriptor) => {
      console.log(key, decorator(target, key));
      return descriptor;
    };
    const mark = () => 1;
    class Order { pay(@mark amount: number) {} }`;
  expect((await runPrograms({ main })).output['main']).toEqual(['pay undefined']);
});

it('gives decorators the types that tsc emits for imported enums and nullable types', async () => {
  const main = `
    import { Color, Level, Mixed, Shop } from './types.ts';
    const names = new Map([String, Number, Object, Function, Shop].map((type) => [type, type.name]));
    Reflect.metadata = (_key, types) => console.log([types].flat().map((type) => names.get(type)).join());
    const mark = () => {};
    @mark
    class Order {
      @mark color: Color;
      constructor(a: Level, b: Mixed, c: Color.Red, d: Shop, e: string | null) {}
    }`;
  const files = {
    'types.ts': `export enum Color { Red = 'Red' } export enum Level { Low }
      export enum Mixed { A, B = 'b' } export class Shop {}`,
    'tsconfig.json': '{ "compilerOptions": { "experimentalDecorators": true, "emitDecoratorMetadata": true } }',
  };
  const { output } = await runPrograms({ main }, { files });
  expect(output['main']).toEqual(['String', 'Number,Object,String,Shop,String']);
});

it('marks only the entry file as the main module', async () => {
  const { output } = await runPrograms(
    { main: `import './a.mjs'; import './b.cjs'; console.log(import.meta.main);` },
    { files: { 'a.mjs': 'console.log(import.meta.main);', 'b.cjs': 'console.log(require.main === module);' } },
  );
  expect(output['main']).toEqual(['false', 'false', 'true']);
});
