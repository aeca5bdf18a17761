/** Steps by line through `doubler.mjs`. Odd events are the client's timers, and even ones are its messages. */
import { fileURLToPath } from 'node:url';
import { failureOf, QUIET_LINK, runSeed } from '@barksim/sim-core';
import { afterAll, describe, expect, it } from 'vitest';
import { SLOW } from '../../../../testing/test-kit.ts';
import { targetOfFailure, traceHandlers, type DebugTarget } from '../../src/index.ts';
import type { Direction, StepKind } from '../../src/lines/line-types.ts';
import { briefOf } from '../../src/lines/values.ts';
import { DebugSession } from '../../src/session/debug-session.ts';
import { runScript } from '../support/debug-script.ts';
import { Editor } from '../support/editor.ts';
import { EmulatedTerminal } from '../support/emulated-terminal.ts';

const catalogUrl = new URL('doubler.mjs', import.meta.url).href;
const FILE = fileURLToPath(catalogUrl);
const target: DebugTarget = {
  scenario: (await import(catalogUrl)).doubler(QUIET_LINK),
  seed: '1',
  lineSource: { catalogUrl, threadUrl: new URL('thread.mjs', import.meta.url).href },
};

describe("the marked event's handler", async () => {
  const scenario = (await import(catalogUrl)).doubler(QUIET_LINK, 'failing');
  const story = { lines: [], nodes: [], focus: { eventIndex: 4, node: 'server', handler: 'ask' } };
  const failure = failureOf(scenario, runSeed(scenario, '1'))!;
  const failed = { ...target, ...targetOfFailure(scenario, failure), story };

  it('is traced with the functions that it calls, its conditions and its values', async () => {
    const { functions } = (await traceHandlers(failed)).find(({ eventIndex }) => eventIndex === 4)!;
    expect(functions).toMatchObject([
      { name: 'onMessage', firstLine: 22, lastLine: 28, lines: [23, 24, 25, 28] },
      { name: 'double', lines: [5, 6] },
    ]);
    expect(functions[0]!.reads.map(({ line, label, values }) => `${line}: ${label} ${values.join()}`)).toEqual([
      '23: value 2',
      '23: double(value) 4',
      '24: state.results [[1, 2]]',
      '24: value 2',
      '24: doubled 4',
      '25: value 2',
      '25: if false',
    ]);
  });

  it('is not traced if the run has a different violation', SLOW, async () => {
    expect(await traceHandlers({ ...failed, savedViolation: { ...failure.violation, eventIndex: 5 } })).toEqual([]);
  });

  it('opens at its first line at the prompt', SLOW, async () => {
    expect((await runScript(failed, ['over'])).transcript).toMatch(/^> +23 .*^\(4\) over.*^> +24 /ms);
  });

  it('opens at its first line on the screen', SLOW, async () => {
    const terminal = new EmulatedTerminal([{ target: failed, description: 'doubler' }], 100, 30);
    await expect.poll(async () => (await terminal.lines()).join('\n'), { timeout: 240_000 }).toMatch(/^> +23 /m);
    await terminal.press('q');
  });

  it('opens at its first line in an editor', SLOW, async () => {
    const editor = new Editor(failed);
    await editor.request('launch');
    await editor.request('configurationDone');
    expect((await editor.request('stackTrace', await editor.event('stopped'))).stackFrames[0].line).toBe(23);
    await editor.request('disconnect');
  });
});

it('copies only the visible parts of a traced value, without changing its text', () => {
  const value = { users: new Map([['secret', 'c']]), hidden: [new Proxy({}, {})], long: 'x'.repeat(200) };
  const { text, shown } = briefOf(value, 100)!;
  expect(text).toBe('{users: [["secret", "c"]], hidden: (length 1), long: (200 characters)}');
  expect(briefOf(shown, Infinity)!.text).toBe(text);
  expect(shown).toMatchObject({ users: value.users, hidden: { text: '(length 1)' } });
});

describe('a step', () => {
  const { cursor, lines } = new DebugSession(target, false, () => 100);
  afterAll(() => lines.close());
  const position = (): string => `#${cursor.position}:${cursor.stop?.line}`;

  async function stopAt(line: number): Promise<void> {
    cursor.moveTo(2);
    await lines.setBreakpoints(FILE, [{ line }]);
    await lines.resume('forward');
  }

  it.each<[StepKind, Direction, number, string]>([
    ['over', 'forward', 23, '#4:24'],
    ['over', 'forward', 6, '#4:24'],
    ['over', 'forward', 28, '#5:18'],
    ['into', 'forward', 18, '#3:19'],
    ['into', 'forward', 19, '#4:23'],
    ['into', 'forward', 23, '#4:5'],
    ['out', 'forward', 5, '#4:24'],
    ['message', 'forward', 19, '#4:23'],
    ['message', 'forward', 18, '#3:18'],
    ['over', 'back', 24, '#4:23'],
    ['over', 'back', 5, '#4:23'],
    ['into', 'back', 24, '#4:6'],
    ['into', 'back', 25, '#4:24'],
    ['out', 'back', 6, '#4:23'],
    ['out', 'back', 24, '#3:19'],
    ['out', 'back', 19, '#1:20'],
    ['message', 'back', 6, '#3:19'],
  ])('%s %s from line %i ends at %s', async (kind, direction, line, end) => {
    await stopAt(line);
    await lines.step(kind, direction);
    expect(position()).toBe(end);
  });

  it.each([
    ['forward', '#4:23'],
    ['back', '#4:28'],
  ] as const)('%s from an event ends at %s', async (direction, end) => {
    cursor.moveTo(4);
    await lines.step('into', direction);
    expect(position()).toBe(end);
  });

  it('back undoes a step forward', async () => {
    await stopAt(5);
    await lines.step('out', 'forward');
    await lines.step('over', 'back');
    expect(position()).toBe('#4:5');
  });

  it('that is canceled does not move', async () => {
    await stopAt(5);
    const step = lines.step('over', 'forward');
    lines.cancel();
    await expect(step).rejects.toThrow('canceled');
    expect(position()).toBe('#4:5');
  });
});

it('the terminal sets breakpoints, shows frames and variables, and explains bad input', SLOW, async () => {
  const commands = [
    ['goto start', 'break', 'bt', 'break doubler.mjs', 'break other.mjs:1', 'break doubler.mjs:26'],
    ['break doubler.mjs:5 on client', 'break doubler.mjs:5 on nobody', 'break doubler.mjs:99'],
    ['break doubler.mjs:6 if value === 2', 'break doubler.mjs:19 log asks for {state.count}', 'continue'],
    ['bt', 'locals', 'locals 99', 'print result + 1', 'print', 'print missing', 'over 2'],
    ['print state.results', 'print state.count = 9', 'print state.count', 'receiver', 'sender', 'delete 99', 'delete'],
    ['break doubler.mjs:22 if missing', 'reverse', 'reverse'],
  ];
  const { transcript } = await runScript(target, commands.flat());
  await expect(transcript).toMatchFileSnapshot('../golden/line-commands.txt');
});

it("an editor can stop on a condition, read each frame's variables, and step", SLOW, async () => {
  const editor = new Editor(target);
  await editor.request('launch', { target: 'doubler' });
  const { breakpoints } = await editor.request('setBreakpoints', {
    source: { path: FILE },
    breakpoints: [
      { line: 6, condition: '@server value === 2' },
      { line: 19, logMessage: 'asks for {state.count}' },
      { line: 26 },
    ],
  });
  expect(breakpoints).toMatchObject([{ verified: true }, { verified: true }, { verified: false }]);
  await editor.request('configurationDone');
  let stopped = await editor.event('stopped');
  const framesAfter = async (command: string): Promise<any[]> => {
    await editor.request(command, { threadId: stopped.threadId });
    stopped = await editor.event('stopped');
    const { stackFrames } = await editor.request('stackTrace', stopped);
    return stackFrames.filter(({ source }: any) => source?.path === FILE);
  };
  const partsOf = async (value: object): Promise<any[]> => (await editor.request('variables', value)).variables;
  const localsOf = async ({ id }: any) => partsOf((await editor.request('scopes', { frameId: id })).scopes[0]);
  const shown = (variables: any[]): string[] => variables.map(({ name, value }) => `${name} = ${value}`);

  const frames = await framesAfter('continue');
  expect(stopped.reason).toBe('breakpoint');
  expect((await editor.event('output')).output).toMatch(/^client, event 1\b.*: asks for 1\n/);
  expect(frames.map(({ line }) => line)).toEqual([6, 23, 19, 20, 14]);
  expect(shown(await localsOf(frames[0]))).toEqual(['result = 4', 'value = 2']);
  const state = await partsOf((await localsOf(frames[1])).find(({ name }) => name === 'state'));
  expect(shown(state)).toEqual(['count = 0', 'results = Map(1) { 1 => 2 }']);
  expect(shown(await partsOf(state[1]))).toEqual(['1 = 2']);
  for (const context of ['repl', 'hover'])
    expect(
      await editor.request('evaluate', { frameId: frames[2].id, context, expression: 'state.count' }),
    ).toMatchObject({ result: '2' });
  const lines = [];
  for (const command of ['stepOut', 'next', 'stepBack', 'stepIn', 'reverseContinue'])
    lines.push((await framesAfter(command))[0].line);
  expect(lines).toEqual([24, 25, 24, 25, 6]);
  await editor.request('disconnect');
  await editor.ended;
});
