/** Simulation-specific behavior of child processes and threads. Comparisons with Node.js are in `like-node/`. */
import { expect, it } from 'vitest';
import { runPrograms } from './support/run-programs.ts';

const outputOf = async (main: string, seed = '1'): Promise<readonly string[]> =>
  (await runPrograms({ main }, { seed })).output['main']!;

it('programs other than Node.js are not found, and the output explains why', async () => {
  const main = `
    import { exec, execFile } from 'node:child_process';
    execFile('git', (error) => console.log(error.message));
    exec('git status', (error, _stdout, stderr) => console.log(error.code, stderr.trim()));`;
  const refusal = 'barksim refused the program git (only Node.js can run)';
  expect(await outputOf(main)).toEqual([refusal, refusal, 'spawn git ENOENT', '127 /bin/sh: 1: git: not found']);
});

it('the seed decides which thread runs first', async () => {
  const main = `
    import { Worker } from 'node:worker_threads';
    for (const name of ['a', 'b']) new Worker('console.log(process.argv[2])', { eval: true, argv: [name] });`;
  const orders = new Set<string>();
  for (const seed of ['1', '2', '3', '4', '5', '6']) orders.add((await outputOf(main, seed)).join(''));
  expect(orders).toEqual(new Set(['ab', 'ba']));
});

it('a busy thread does not hold up the others', async () => {
  const main = `
    import { Worker } from 'node:worker_threads';
    const code = 'for (const end = Date.now() + 100; Date.now() < end; ); ' +
      'require("worker_threads").parentPort.postMessage(1)';
    new Worker(code, { eval: true })
      .on('online', () => setTimeout(() => console.log('timer'), 1))
      .on('message', () => console.log('message'));`;
  expect((await outputOf(main)).filter((line) => !line.startsWith('is busy'))).toEqual(['timer', 'message']);
});

it('an error in an `exit` listener is a violation', async () => {
  const { report } = await runPrograms({ main: `process.on('exit', () => { throw new Error('late'); });` });
  expect(report.violations[0]?.seen).toContain('late');
});

it('an endless wait in an `exit` listener is refused after `process.exit()`', async () => {
  const main = `
    process.on('exit', () => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0));
    process.exit();`;
  expect(await outputOf(main)).toContainEqual(expect.stringMatching(/; wait before you exit$/));
});

it('a thread that has exited does not continue after a wait in a `finally` block', async () => {
  const worker = `
    import { workerData as cell } from 'node:worker_threads';
    try {
      process.exit(2);
    } finally {
      // barksim can't suspend a call in this form.
      Atomics['wait'](cell, 0, 0, 10);
      Atomics.store(cell, 0, 1);
    }`;
  const main = `
    import { Worker } from 'node:worker_threads';
    const cell = new Int32Array(new SharedArrayBuffer(4));
    new Worker('./worker.mjs', { workerData: cell }).on('exit', (code) => console.log(code, cell[0]));`;
  const { output } = await runPrograms({ main }, { files: { 'worker.mjs': worker } });
  expect(output['main']).toEqual(['2 0']);
});

it("pino flushes a process's final log lines through its transport", async () => {
  const main = `
    import { pino } from 'pino';
    const logger = pino({ base: null, timestamp: false, transport: { target: 'pino/file' } });
    await new Promise((resolve) => setTimeout(resolve, 100));
    logger.info('last');
    process.exit();`;
  expect(await outputOf(main)).toEqual(['{"level":30,"msg":"last"}']);
});

it('code evaluated by a worker or --eval can use `require`, even in an ESM package', async () => {
  const main = `
    import { execFile } from 'node:child_process';
    import { Worker } from 'node:worker_threads';
    new Worker('console.log(typeof require)', { eval: true });
    execFile('node', ['-p', 'typeof require'], (_error, text) => console.log(text.trim()));`;
  const { output } = await runPrograms({ main }, { files: { 'package.json': '{ "type": "module" }' } });
  expect(output['main']).toEqual(['function', 'function']);
});

it('the error for a missing entry file names no importer', async () => {
  const output = await outputOf(`import { fork } from 'node:child_process'; fork('./absent.js');`);
  expect(output.join('\n')).toMatch(/Cannot find module '\/app\/absent\.js'$/m);
});
