/** Commands that step by line, set breakpoints and show variables. They are async, because they use a worker thread. */
import fs from 'node:fs';
import path from 'node:path';
import { callFromEventLoop, counted, formatMicros } from '@barksim/sim-core';
import type { LineStop } from '../../cursor/debug-cursor.ts';
import type {
  BreakpointRequest,
  Direction,
  LineBreakpoint,
  LineFrame,
  MoveResult,
  StepKind,
} from '../../lines/line-types.ts';
import { printable } from '../../rendering/printable.ts';
import { shortened } from '../../rendering/values.ts';
import { CommandError, parseCount, type Command, type CommandContext } from '../command.ts';
import { listSource, nameOfFile, showPosition } from './show-position.ts';

/** The line-stepping commands. Each can be reversed with `back`, as in `back over`. */
export const LINE_STEPS = ['over', 'into', 'out'] as const;
/** How many source lines to show before and after the current line. */
const CONTEXT_LINES = { move: 1, frame: 7 };

const SUMMARIES = {
  over: 'go to the next line of this function, even across an await',
  into: 'step into the function that this line calls, or follow the message it sends',
  out: 'go to the next line of the caller',
};

const steps = LINE_STEPS.map((kind): Command => ({
  usage: `${kind} [n]`,
  repeats: true,
  summary: SUMMARIES[kind],
  details: [`\`back ${kind}\` reverses it. If no line is selected, goes to the first line of the current event.`],
  examples: [kind, `${kind} 3`, `back ${kind}`],
  run: (context, words) => stepByLine(context, kind, 'forward', words[0]),
}));

export async function stepByLine(
  context: CommandContext,
  kind: StepKind,
  direction: Direction,
  count?: string,
): Promise<string[]> {
  let left = parseCount(count, 1, 1, 'number of steps');
  let result: MoveResult;
  do result = await context.lines.step(kind, direction);
  while ((left -= 1) > 0 && result.reason !== 'none');
  return showMove(context, result);
}

function move(name: string, summary: string, run: (context: CommandContext) => Promise<MoveResult>): Command {
  return { usage: name, repeats: true, summary, run: async (context) => showMove(context, await run(context)) };
}

const moves = [
  move('sender', 'go back to the line that sent the message being handled', ({ lines }) =>
    lines.step('message', 'back'),
  ),
  move('receiver', 'go to the handler of the message that this line sends', ({ lines }) =>
    lines.step('message', 'forward'),
  ),
  move('continue', 'go to the next breakpoint', ({ lines }) => lines.resume('forward')),
  move('reverse', 'go back to the previous breakpoint', ({ lines }) => lines.resume('back')),
];

async function showMove(context: CommandContext, result: MoveResult, around = CONTEXT_LINES.move): Promise<string[]> {
  const { reason, breakpoints, logs, note } = result;
  const { cursor, style } = context;
  const said = [
    ...logs.map(({ stop, text }) => `${describeMoment(context, stop)}  ${printable(text)}`),
    ...(note === undefined ? [] : [printable(note)]),
  ];
  if (reason === 'limit') {
    // This can replay the run, which can't be done from a microtask.
    const position = await callFromEventLoop(() => showPosition(context));
    return [...said, 'No breakpoint was hit.', ...position];
  }
  if (cursor.stop === undefined) return said;
  const title = `${describeMoment(context, cursor.stop)}  ${describePlace(cursor.stop)}`;
  const hit = breakpoints.length === 0 ? '' : style.palette.faint(`  breakpoint ${breakpoints.join(', ')}`);
  return [...said, title + hit, ...listSource(cursor.stop, around, style)];
}

function describeMoment({ style: { palette } }: CommandContext, { event, atMicros, node }: LineStop): string {
  const owner = node === undefined ? 'scenario' : palette.node(node);
  return `${palette.strong(`#${event}`)}  ${formatMicros(atMicros)}  ${owner}`;
}

function describePlace({ functionName, file, line }: LineStop): string {
  return printable(`${functionName} (${nameOfFile(file)}:${line})`);
}

const BREAK = /^\s*\S+\s+(\S+):(\d+)(?:\s+on\s+([^\s,]+(?:\s*,\s*[^\s,]+)*))?(?:\s+if\s+(.+?))?(?:\s+log\s+(.+?))?\s*$/;

const setBreakpoint: Command = {
  usage: 'break [<file>:<line> ...]',
  summary: 'set a breakpoint, or list all breakpoints',
  details: [
    'After the line number, you can add `on NODE,NODE`, `if CONDITION` and `log MESSAGE`, in that order.',
    'With `log`, the debugger prints the message instead of stopping, and replaces each {expression} with its value.',
    'You can give just the end of the path. Every matching file in which the line runs gets a breakpoint.',
  ],
  examples: ['break raft.mjs:71', 'break raft.mjs:71 on n1,n2 if term > 3', 'break shop.ts:16 log stock is {stock}'],
  async run(context, words, typed) {
    const { lines } = context;
    if (words.length === 0)
      return lines.breakpoints.length === 0 ? ['No breakpoints are set.'] : lines.breakpoints.map(describeBreakpoint);
    const [, name, line, nodes, condition, logMessage] = BREAK.exec(typed) ?? [];
    if (name === undefined || Number(line) < 1)
      throw new CommandError('invalid breakpoint; usage: break FILE:LINE [on NODE,NODE] [if CONDITION] [log MESSAGE]');
    const request = { line: Number(line), nodes: nodes?.split(/\s*,\s*/), condition, logMessage };
    const added: LineBreakpoint[] = [];
    for (const file of await findFiles(context, name, request.line))
      added.push(await addBreakpoint(context, file, request));
    return added.map(describeBreakpoint);
  },
};

async function addBreakpoint(
  { lines }: CommandContext,
  file: string,
  request: BreakpointRequest,
): Promise<LineBreakpoint> {
  const others = lines.breakpoints.filter((each) => each.file === file);
  const added = (await lines.setBreakpoints(file, [...others, request])).at(-1)!;
  if (added.problem === undefined) return added;
  await lines.setBreakpoints(file, others);
  throw new CommandError(printable(`cannot stop at ${nameOfFile(file)}:${request.line}: ${added.problem}`));
}

/** Finds files by path or path suffix. If several match, returns only those in which `line` runs. */
async function findFiles({ lines }: CommandContext, name: string, line: number): Promise<string[]> {
  if (fs.existsSync(name)) return [fs.realpathSync(name)];
  const files = await lines.request('files');
  const named = files.filter((file) => file.endsWith(path.sep + path.normalize(name)));
  if (named.length === 1) return named;
  const isReached = await Promise.all(named.map((file) => lines.request('reaches', file, line)));
  if (isReached.includes(true)) return named.filter((_file, at) => isReached[at]);
  if (named.length > 0) throw new CommandError(`no node reaches line ${line} of any file named '${name}' in this run`);
  const expected =
    `${files.slice(0, 8).map(nameOfFile).join(', ')}${files.length > 8 ? ', …' : ''}` || 'a file that a node runs';
  throw new CommandError(`unknown file '${name}': expected ${expected}`);
}

function describeBreakpoint({ id, file, line, nodes, condition, logMessage, hits }: LineBreakpoint): string {
  const parts = [nodes && `on ${nodes.join(',')}`, condition && `if ${condition}`, logMessage && `log ${logMessage}`];
  const place = [`${nameOfFile(file)}:${line}`, ...parts.filter(Boolean)].join(' ');
  return printable(`breakpoint ${id}  ${place}  (the line runs ${hits === 1 ? 'once' : `${hits} times`})`);
}

const deleteBreakpoint: Command = {
  usage: 'delete [breakpoint]',
  summary: 'remove one breakpoint, or all of them',
  examples: ['delete 2', 'delete'],
  async run({ lines }, [word]) {
    const all = lines.breakpoints;
    const removed = all.filter(({ id }) => word === undefined || String(id) === word);
    if (word !== undefined && removed.length === 0)
      throw new CommandError(`unknown breakpoint '${word}'; type \`break\` to list them`);
    for (const file of new Set(removed.map((each) => each.file))) {
      const kept = all.filter((each) => each.file === file && !removed.includes(each));
      await lines.setBreakpoints(file, kept);
    }
    return [`Removed ${counted(removed.length, 'breakpoint')}.`];
  },
};

const LINKS = { call: '', await: 'waiting since', callback: 'scheduled by', message: 'sent by' };

async function readStack({ lines, cursor }: CommandContext): Promise<LineFrame[]> {
  const frames = await lines.stack();
  if (frames.length > 0) return frames;
  throw new CommandError(
    `no line is selected in event ${cursor.position}: type 'into' for its first line, or 'back into' for its last`,
  );
}

async function parseFrame(context: CommandContext, word: string | undefined): Promise<LineFrame> {
  const frames = await readStack(context);
  const frame = frames[parseCount(word, 0, 0, 'frame')];
  if (frame === undefined) throw new CommandError(`invalid frame ${word}: expected 0 to ${frames.length - 1}`);
  return frame;
}

const backtrace: Command = {
  usage: 'backtrace',
  shortForms: ['bt'],
  summary: 'show the lines that led to this one, even on other nodes',
  async run(context) {
    return (await readStack(context)).flatMap((frame, at) => {
      const { link = 'call' } = frame;
      const moment = describeMoment(context, frame);
      const row = `${String(at).padStart(4)}  ${describePlace(frame)}`;
      if (at === 0) return [moment, row];
      return link === 'call' ? [row] : [`${LINKS[link]} ${moment}`, row];
    });
  },
};

const goToFrame: Command = {
  usage: 'frame [n]',
  summary: 'go back to a frame in the backtrace, or show the source around the current line',
  examples: ['frame 3'],
  run: async (context, [word]) =>
    showMove(context, await context.lines.goToStop((await parseFrame(context, word)).index), CONTEXT_LINES.frame),
};

const locals: Command = {
  usage: 'locals [frame]',
  summary: 'show the variables at this line, or in a frame of the backtrace',
  details: ['Module-level variables are listed by name only. Use `print` to see their values.'],
  examples: ['locals', 'locals 3'],
  async run(context, [word]) {
    const { lines, style } = context;
    const shown: string[] = [];
    for (const { name: scope, reference } of await lines.request('scopes', (await parseFrame(context, word)).id)) {
      const variables = await lines.request('variables', reference);
      if (scope === 'Module') {
        const names = variables.filter(({ type }) => type !== 'function').map(({ name }) => name);
        if (names.length > 0) shown.push(style.palette.faint(shortened(`module: ${names.join(', ')}`, style.width)));
        continue;
      }
      if (scope === 'Closure') shown.push(style.palette.faint('closure'));
      for (const { name, text } of variables) shown.push(shortened(printable(`  ${name} = ${text}`), style.width));
    }
    return shown.length === 0 ? ['This function has no variables.'] : shown;
  },
};

const print: Command = {
  usage: 'print <expression>',
  maxWords: Infinity,
  summary: 'evaluate JavaScript at this line',
  details: [
    'This never changes the run. Side effects are undone in Node.js programs, and not allowed in state machines.',
  ],
  examples: ['print lastTerm', 'print this.log.at(-1)'],
  async run(context, _words, typed) {
    const expression = typed.trim().replace(/^\S+\s*/, '');
    if (expression === '') throw new CommandError(`missing expression; usage: ${this.usage}`);
    const [top] = await readStack(context);
    const { details, note } = await context.lines.request('evaluate', expression, top!.id);
    return [...details.split('\n').map(printable), ...(note === undefined ? [] : [context.style.palette.faint(note)])];
  },
};

export const LINES: readonly Command[] = [
  ...steps,
  ...moves,
  setBreakpoint,
  deleteBreakpoint,
  backtrace,
  goToFrame,
  locals,
  print,
];
