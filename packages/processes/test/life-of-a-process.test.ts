/** How time, timers, errors and exiting behave in a simulated process. */
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { callFromEventLoop, runSeed, SECOND, Timeline } from '@barksim/sim-core';
import { runPrograms, scenarioOf } from './support/run-programs.ts';

async function outputOf(program: string): Promise<readonly string[]> {
  const { report, output } = await runPrograms({ main: program });
  expect(report.violations).toEqual([]);
  return output['main']!;
}

describe('a run with processes', () => {
  it('refuses to start in a promise reaction, where nothing after `await` would run', async () => {
    await sleep(0);
    expect(() => runSeed(scenarioOf({ main: '' }), '1')).toThrow('callFromEventLoop');
  });

  it('restores the real clocks and timers afterward', async () => {
    const before = [Date, setTimeout, Math.random, process.listeners('uncaughtException')];
    await runPrograms({ main: 'setTimeout(() => {}, 5)' });
    expect([Date, setTimeout, Math.random, process.listeners('uncaughtException')]).toEqual(before);
  });

  it("hides a program's uncaught errors from the monitors of the real process", async () => {
    const monitor = vi.fn<(error: Error) => void>();
    process.on('uncaughtExceptionMonitor', monitor);
    onTestFinished(() => void process.off('uncaughtExceptionMonitor', monitor));
    await runPrograms({ exits: 'process.nextTick(process.exit)', throws: 'process.nextTick(() => null.field)' });
    expect(monitor).not.toHaveBeenCalled();
    expect(process.listeners('uncaughtExceptionMonitor')).toContain(monitor);
  });

  it('reports an error in a tick, even if the real process captures uncaught errors', async () => {
    const capture = vi.fn<(error: unknown) => void>();
    process.setUncaughtExceptionCaptureCallback(capture);
    onTestFinished(() => process.setUncaughtExceptionCaptureCallback(null));
    const { report } = await runPrograms({ main: `process.nextTick(() => { throw new Error('boom'); })` });
    expect(report.violations[0]?.seen).toContain('Error: boom');
    expect(capture).not.toHaveBeenCalled();
  });

  it('is identical with and without Immer in strict mode', async () => {
    const program = `setInterval(() => console.log(Math.random(), Date.now()), 1_000)`;
    const direct = await runPrograms({ main: program }, { strict: true });
    const immer = await runPrograms({ main: program }, { strict: true, handlers: 'immer' });
    expect(immer.report.fingerprint).toBe(direct.report.fingerprint);
    expect(immer.output).toEqual(direct.output);
  });
});

it('can be stepped through like any other run', async () => {
  const scenario = scenarioOf({ main: `setInterval(() => console.log('tick'), 1_000);` });
  const timeline = await callFromEventLoop(() => new Timeline(scenario, '1'));
  const event = await callFromEventLoop(() => timeline.eventAt(2));
  expect(timeline.totalEvents).toBe(9);
  expect(event.lines.map(({ data }) => data)).toEqual([expect.stringContaining('tick')]);
});

it('emits a warning with the type, code and detail that it was given', async () => {
  const output = await outputOf(`
    process.env.NODE_NO_WARNINGS = '1';
    process.on('warning', (warning) => console.log(Object.values(warning).join()));
    process.emitWarning('text');
    process.emitWarning('text', 'Old', 'W1');
    process.emitWarning('text', 'Old', () => {});
    process.emitWarning('text', { type: 'Old', code: 'W2', detail: 'more' });
  `);
  expect(output).toEqual(['Warning', 'Old,W1', 'Old', 'Old,W2,more']);
});

it('leaves NODE_ENV unset unless an env file sets it', async () => {
  const output = await outputOf(`
    import fs from 'node:fs';
    console.log(Object.keys(process.env).join());
    fs.writeFileSync('settings.env', 'NODE_ENV=development');
    process.loadEnvFile('settings.env');
    console.log(process.env.NODE_ENV);`);
  expect(output).toEqual(['HOME,PATH', 'development']);
});

describe('time', () => {
  it('fires timers by deadline, then in the order in which they were set', async () => {
    expect(
      await outputOf(`
        const log = (name: string) => () => console.log(name);
        setTimeout(log('b'), 10);
        setTimeout(log('c'), 10);
        setTimeout(log('a'), 5);
        setTimeout(() => { setImmediate(log('immediate')); process.nextTick(log('tick'));
          void Promise.resolve().then(log('reaction')); }, 20);
      `),
    ).toEqual(['a', 'b', 'c', 'tick', 'reaction', 'immediate']);
  });

  it('passes in a loop that polls the clock', async () => {
    expect(await outputOf(`const end = Date.now() + 20; while (Date.now() < end); console.log('done');`)).toEqual([
      'done',
    ]);
  });

  it('keeps advancing across a process restart', async () => {
    const { output } = await runPrograms(
      { main: `console.log(Math.round(Date.now() / 1000) - 1_700_000_000); setInterval(() => {}, 1000);` },
      { faults: [{ kind: 'crash', nodes: [0], at: 2 * SECOND, until: 5 * SECOND }] },
    );
    expect(output['main']).toEqual(['0', '5']);
  });
});

describe('a process', () => {
  it('exits when it has nothing left to wait for', async () => {
    expect(
      await outputOf(`
        process.on('beforeExit', () => console.log('before the exit'));
        process.on('exit', (code) => console.log('exit', code));
        setInterval(() => {}, 100).unref();
        setTimeout(() => console.log('last timer'), 50);
      `),
    ).toEqual(['last timer', 'before the exit', 'exit 0']);
  });

  it('exits with code 13 if its top-level await can never settle', async () => {
    const { report, output } = await runPrograms({ main: `await new Promise(() => {});` });
    expect(output['main']![0]).toContain('top-level await');
    expect(report.violations[0]?.seen).toContain('exits with code 13');
  });

  it('cancels all pending work when it exits', async () => {
    expect(
      await outputOf(`
        setTimeout(() => console.log('too late'), 10);
        void Promise.resolve().then(() => console.log('too late'));
        try { process.exit(0); } finally { console.log('too late'); }
      `),
    ).toEqual([]);
  });

  it.each(["socket.write('too late')", 'socket.destroy()', 'socket.resetAndDestroy()'])(
    'closes a connection normally, even if %s follows process.exit',
    async (action) => {
      const { output } = await runPrograms({
        server: `
          import net from 'node:net';
          net.createServer((socket) => { try { process.exit(0); } finally { ${action}; } }).listen(7);
        `,
        client: `
          import net from 'node:net';
          net.connect(7, 'server').on('data', (data) => console.log(String(data))).on('end', () => console.log('end'));
        `,
      });
      expect(output['client']).toEqual(['end']);
    },
  );
});

describe('an uncaught error', () => {
  it.each([
    ['in a timer', `setTimeout(() => { throw new Error('boom'); }, 5);`],
    ['in a tick', `process.nextTick(() => { throw new Error('boom'); });`],
    ['in a promise', `setTimeout(async () => { throw new Error('boom'); }, 5);`],
    ['in a module', `throw new Error('boom');`],
  ])('%s kills the process without reaching the test runner', async (_place, program) => {
    const { report } = await runPrograms({ main: program });
    expect(report.violations[0]).toMatchObject({ nodes: ['main'] });
    expect(report.violations[0]!.seen).toContain('Error: boom');
  });

  it.each([
    ['an async hook', 'createHook({ before() { throw new Error("boom"); } }).enable(); process.nextTick(() => {});'],
    ['an async exit listener', 'process.on("exit", async () => { throw new Error("boom"); });'],
    ['an exit listener', 'process.on("exit", () => { throw new Error("boom"); }); process.exit(0);'],
  ])('is a violation if it is thrown in %s', async (_where, code) => {
    const main = `import { createHook } from 'node:async_hooks'; ${code}`;
    expect((await runPrograms({ main })).report.violations[0]?.seen).toContain('boom');
  });

  it.each(['hostile', 'Object.create(hostile)', "Object.defineProperty(new Error(), 'name', { get: fail })"])(
    "is a violation if it can't be read, like %s",
    async (value) => {
      const main = `
      const fail = () => { throw new Error('again'); };
      const hostile = new Proxy({}, new Proxy({}, { get: fail }));
      process.nextTick(() => { throw ${value}; });`;
      expect((await runPrograms({ main })).report.violations[0]?.seen).toContain('a value that throws');
    },
  );

  it("can't come from a tick that an exit listener has queued, because only promise reactions still run", async () => {
    expect(
      await outputOf(`
        import { PassThrough } from 'node:stream';
        process.on('exit', () => {
          process.nextTick(() => { throw new Error('boom'); });
          new PassThrough().destroy(new Error('boom'));
          Promise.resolve().then(() => console.log('reaction'));
        });
      `),
    ).toEqual(['reaction']);
  });

  it('cancels process.exit if an exit listener throws it', async () => {
    expect(
      await outputOf(`
        process.once('exit', () => { throw new Error('boom'); });
        process.on('exit', () => console.log('exit'));
        try { process.exit(0); } catch (error) { console.log('caught', error.message); }
        setTimeout(() => console.log('alive'), 5);
      `),
    ).toEqual(['caught boom', 'alive', 'exit']);
  });

  it("goes to the program's listeners first, and the process continues", async () => {
    expect(
      await outputOf(`
        import { AsyncLocalStorage } from 'node:async_hooks';
        process.on('uncaughtException', (error) => console.log('caught', error.message));
        const storage = new AsyncLocalStorage();
        setTimeout(() => storage.run('context', () => {
          process.nextTick(() => { throw new Error('boom'); });
          process.nextTick(async () => { await null; console.log(storage.getStore()); });
        }), 5);
        setTimeout(() => { throw new Error('again'); }, 10);
      `),
    ).toEqual(['caught boom', 'context', 'caught again']);
  });
});

it("isolates each process's Node.js settings", async () => {
  const { output } = await runPrograms({
    first: `
      import events from 'node:events';
      events.defaultMaxListeners = 99;
      Error.stackTraceLimit = 1;
      console.log('settings remain after output');
      console.log(events.defaultMaxListeners, Error.stackTraceLimit);
    `,
    second: `
      import events from 'node:events';
      setTimeout(() => console.log(events.defaultMaxListeners, Error.stackTraceLimit === 1), 100);
    `,
  });
  expect(output['first']!.at(-1)).toBe('99 1');
  expect(output['second']).toEqual(['10 false']);
});

it('shows the original line numbers in stack traces', async () => {
  const program = [
    `import os from 'node:os';`,
    'interface Erased {',
    '  field: number;',
    '}',
    `console.log(/:(\\d+):\\d+/.exec(new Error(os.EOL).stack!)![1]);`,
  ].join('\n');
  expect((await runPrograms({ program })).output['program']).toEqual(['5']);
});
