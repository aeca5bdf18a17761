/** Works out what a command runs. A simulated machine only has Node.js, plus a minimal shell that can start it. */
import fs from 'node:fs';
import path from 'node:path/posix';
import { notSimulated, reportRefusal } from '../errors/not-simulated.ts';
import { entryOfCode, type Entry } from '../guest/ipc/launch.ts';
import { takesValue } from '../guest/node-options.ts';

export interface Command {
  readonly file: string;
  /** The arguments, without the program name. */
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
}

export interface NodeCommand extends Pick<Command, 'args' | 'env'> {
  readonly entry: Entry;
  readonly nodeOptions: readonly string[];
}

const NODE = /(?:^|\/)node(?:js)?$/;
const SHELL = /^(?:(?:\/usr)?\/bin\/)?(?:ba)?sh$/;

/** Resolves a command to a Node.js invocation. Returns undefined if it runs any other program. */
export function findNodeCommand(command: Command): NodeCommand | undefined {
  const { file, args, cwd } = command;
  if (NODE.test(file)) return parseArguments(command);
  if (SHELL.test(file) && args[0] === '-c') return findInShell(command, args[1] ?? '');
  if (isNodeScript(file, cwd)) return parseArguments({ ...command, args: [file, ...args] });
  reportRefusal(`the program ${file} (only Node.js can run)`);
  return undefined;
}

function isNodeScript(file: string, cwd: string): boolean {
  const script = path.resolve(cwd, file);
  if (!file.includes('/') || fs.statSync(script, { throwIfNoEntry: false })?.isFile() !== true) return false;
  return /^#!.*\bnode\b/.test(fs.readFileSync(script, 'latin1'));
}

function parseArguments({ args, env, cwd }: Command): NodeCommand {
  const rest = [...args];
  const nodeOptions: string[] = [];
  let source: string | undefined;
  let format: string | undefined;
  while (/^-./.test(rest[0] ?? '')) {
    const word = rest.shift()!;
    const [, name = word, given] = /^(--[^=]+)=(.*)$/s.exec(word) ?? [];
    const takeValue = (): string => given ?? rest.shift() ?? '';
    if (word === '--') break;
    if (name === '-e' || name === '--eval') source = takeValue();
    else if (/^(?:-pe?|--print)$/.test(name)) source = `console.log(eval(${JSON.stringify(takeValue())}))`;
    else if (name === '-v' || name === '--version') source = 'console.log(process.version)';
    else if (name === '--input-type') format = takeValue();
    else nodeOptions.push(word, ...(takesValue(word) ? [takeValue()] : []));
  }
  if (source !== undefined) return { entry: entryOfCode(cwd, '[eval]', source, format), nodeOptions, args: rest, env };
  const script = rest.shift() ?? '-';
  if (script === '-') notSimulated('a `node` command without a program', 'pass a file or --eval')();
  return { entry: { path: path.resolve(cwd, script) }, nodeOptions, args: rest, env };
}

function findInShell(command: Command, line: string): NodeCommand | undefined {
  const words = splitWords(line, command.env);
  if (words === undefined) {
    reportRefusal(`the shell command \`${line}\` (only a single command with arguments can run)`);
    return undefined;
  }
  const env = { ...command.env };
  while (/^\w+=/.test(words[0] ?? '')) {
    const [name, ...value] = words.shift()!.split('=');
    env[name!] = value.join('=');
  }
  const [file = '', ...args] = words[0] === 'exec' ? words.slice(1) : words;
  const complaint = `console.error(${JSON.stringify(`/bin/sh: 1: ${file}: not found`)}); process.exitCode = 127`;
  return (
    findNodeCommand({ ...command, file, args, env }) ?? parseArguments({ ...command, args: ['-e', complaint], env: {} })
  );
}

const WORD = /(?:[^\s'"\\]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")+/gs;
const PART_OF_WORD = /'([^']*)'|"((?:[^"\\]|\\.)*)"|\\(.)|([^'"\\]+)/gs;
const ESCAPE_OR_VARIABLE = /\\([$`"\\])|\$\{(\w+)\}|\$(\w+)/g;

/** Splits a shell command into words. Returns undefined if it uses anything beyond quoting and variables. */
function splitWords(line: string, env: Command['env']): string[] | undefined {
  let isPlain = /^[ \t]*$/.test(line.trim().replace(WORD, ''));
  const expand = (text: string, operators: RegExp): string => {
    if (operators.test(text.replace(ESCAPE_OR_VARIABLE, ''))) isPlain = false;
    return text.replace(ESCAPE_OR_VARIABLE, (_all, escaped, braced, name) => escaped ?? env[braced ?? name] ?? '');
  };
  const words = (line.match(WORD) ?? []).map((word) =>
    word.replace(PART_OF_WORD, (_all, literal, quoted, escaped, bare) =>
      quoted === undefined ? (literal ?? escaped ?? expand(bare, /[|&;<>()`$*?]|^[~#]/)) : expand(quoted, /`|\$[({]/),
    ),
  );
  return isPlain ? words : undefined;
}
