import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs from 'node:fs';
import path from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { workingDirectory } from '../../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { Editor } from '../../../../debugger/test/support/editor.ts';
import { MAIN } from '../../support/run-barksim.ts';
import { debug, DOUBLER, writeDoubler } from './doubler.ts';

test('stepping follows a request from the test into TypeScript, across await, and back', async () => {
  const commands = [
    'break doubler.sim.ts:10 if asked === 3',
    'continue',
    'into',
    'over 2',
    'print result',
    'bt',
    'back into',
    'print [typeof sleep, typeof createServer].join()',
    'sender',
  ];
  const [, stopped, entered, , result, stack, awaited, imported, sender] = await debug(DOUBLER, commands);
  expect(stopped).toContain('test  ask (doubler.sim.ts:10)');
  expect(entered).toContain('server  createServer callback (server.ts:8)');
  expect(result).toBe("'<6>'\n");
  expect(stack).toMatch(/server.ts:10\)\nsent by .* test\n +1  ask/);
  expect(awaited).toContain('quote (server.ts:18)');
  expect(imported).toBe("'function,function'\n");
  expect(sender).toContain('ask (doubler.sim.ts:10)');
});

test('an editor can stop on a condition, inspect awaiting frames and run terminal commands', async () => {
  writeDoubler();
  const cwd = fs.realpathSync(workingDirectory());
  const adapter = spawn(process.execPath, [MAIN, 'debug', '--dap'], { cwd });
  onTestFinished(() => void adapter.kill());
  const editor = new Editor({ stdin: adapter.stdin, stdout: adapter.stdout, ended: once(adapter, 'exit') });
  await editor.request('launch', { target: 'doubler.sim.ts', seed: 'no-faults' });
  const { breakpoints } = await editor.request('setBreakpoints', {
    source: { path: path.join(cwd, 'server.ts') },
    breakpoints: [
      { line: 18, condition: '@server doubled === 4' },
      { line: 8, logMessage: 'asked for {request.url}' },
      { line: 5, condition: '@test' },
    ],
  });
  expect(breakpoints).toMatchObject([
    { verified: true },
    { verified: true },
    { verified: false, message: 'this run reaches line 5 only on server' },
  ]);
  await editor.request('configurationDone');
  await editor.event('stopped');
  const framesAfter = async (command: string, request = {}): Promise<any[]> => {
    await editor.request(command, request);
    const { stackFrames } = await editor.request('stackTrace', await editor.event('stopped'));
    return stackFrames.filter(({ source }: any) => source?.path !== undefined);
  };
  const localsOf = async ({ id }: any): Promise<Record<string, string>> => {
    const { scopes } = await editor.request('scopes', { frameId: id });
    const { variables } = await editor.request('variables', scopes[0]);
    return Object.fromEntries(variables.map(({ name, value }: any) => [name, value]));
  };

  const frames = await framesAfter('continue');
  expect((await editor.event('output')).output).toMatch(/^server, event .*: asked for \/1\n/);
  expect(frames.map(({ line }) => line).slice(0, 4)).toEqual([18, 13, 9, 10]);
  expect(await localsOf(frames[0])).toMatchObject({ doubled: '4', proxy: expect.stringMatching(/proxy/i) });
  expect(await localsOf(frames[1])).toMatchObject({ value: '2' });
  expect(await localsOf(frames[2])).toMatchObject({ value: '2' });
  expect(await localsOf(frames[3])).toMatchObject({ asked: '2' });

  const typed = { frameId: frames[0].id, context: 'repl' };
  expect(await editor.request('evaluate', { ...typed, expression: 'doubled = 7' })).toMatchObject({ result: '7' });
  expect(await editor.request('evaluate', { ...typed, expression: 'print doubled' })).toMatchObject({ result: '4' });
  const [sender] = await framesAfter('evaluate', { ...typed, expression: 'sender' });
  expect(sender).toMatchObject({ line: 10, source: { name: 'doubler.sim.ts' } });
  await editor.request('disconnect');
  await editor.ended;
});

test('a condition can use getters that V8 flags as possible side effects', async () => {
  const commands = ['break doubler.sim.ts:11 if response.ok && response.url.endsWith("/2")', 'continue', 'print asked'];
  const [, stopped, asked] = await debug(DOUBLER, commands);
  expect(stopped).not.toContain('threw an error');
  expect(asked).toBe('2\n');
});
