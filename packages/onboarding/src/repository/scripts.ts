/**
 * Flattens package scripts into plain commands, unwrapping launchers such as npx and cross-env. The result is only a
 * guess and drops shell operators, so it must never be turned back into a shell command.
 */
import fs from 'node:fs';
import path from 'node:path';
import { parse } from 'shell-quote';
import { findMembers, isFile, readYaml, type Package } from './packages.ts';

export interface ScriptCommand {
  /** The program and its arguments. */
  readonly words: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

const MANAGERS = ['npm', 'pnpm', 'yarn', 'bun'];
const LAUNCHERS = ['cross-env', 'env', 'exec', 'npx', 'bunx', 'sudo'];
const SCRIPT_RUNNERS = ['npm-run-all', 'run-s', 'run-p'];
const ENV_LOADERS = ['dotenv', 'dotenvx', 'dotenv-flow', 'env-cmd'];
const WORKSPACE_RUNNERS = [...MANAGERS, 'turbo', 'nx', 'lerna'];
const DOCKER_LINE = /^[^#\n]*\bdocker(?:-compose)?(?: |$)/m;
/** Limits recursion, since scripts may call each other in a cycle. */
const MAX_DEPTH = 12;

/** Returns the commands that a script runs, including nested scripts. The list is empty for an unknown script. */
export function commandsOf(owner: Package, script: string): ScriptCommand[] {
  return commandsIn(owner, owner.scripts[script] ?? '');
}

/** Like `commandsOf`, but for an arbitrary shell command. */
export function commandsIn(owner: Package, line: string): ScriptCommand[] {
  return splitLine(line).flatMap((words) => unwrap(owner, { env: {}, words }, 0));
}

/** Returns the names of a script, its `pre` and `post` hooks, and any scripts that they appear to call. */
export function scriptsRunBy({ scripts }: Package, script: string): string[] {
  const withHooks = (name: string): string[] =>
    [`pre${name}`, name, `post${name}`].filter((each) => Object.hasOwn(scripts, each));
  const found = new Set(withHooks(script));
  for (const name of found) {
    const [, calls = ''] = /\b(?:npm|pnpm|yarn|bun|run)\b(.*)/s.exec(scripts[name]!) ?? [];
    for (const word of calls.split(/[\s'";&|()]+|npm:/)) {
      const [start, ...rest] = word.split('*');
      const isCalled = (each: string): boolean =>
        rest.length > 0 && start !== '' ? each.startsWith(start!) : each === word;
      for (const called of Object.keys(scripts).filter(isCalled).flatMap(withHooks)) found.add(called);
    }
  }
  return [...found];
}

/** Whether a script appears to call Docker, directly or through hooks, other scripts, workspaces or shell files. */
export function callsDocker(owner: Package, script: string, members = findMembers(owner.directory)): boolean {
  const commands = scriptsRunBy(owner, script).flatMap((name) => commandsOf(owner, name));
  return commands.some(({ words }) => {
    if (WORKSPACE_RUNNERS.includes(words[0]!))
      return members.some((member) => words.some((name) => callsDocker(member, name, [])));
    const files = words.filter((word) => word.endsWith('.sh')).map((file) => path.resolve(owner.directory, file));
    const texts = files.filter(isFile).map((file) => fs.readFileSync(file, 'utf8'));
    return [words[0]!, ...texts].some((text) => DOCKER_LINE.test(text));
  });
}

function splitLine(line: string): string[][] {
  const commands: string[][] = [[]];
  for (const token of parse(line, (name) => /:-(.*)/.exec(name)?.[1] ?? `$${name}`)) {
    if (typeof token === 'string') commands.at(-1)!.push(token);
    else if ('pattern' in token) commands.at(-1)!.push(token.pattern);
    else commands.push([]);
  }
  return commands.filter((words) => words.length > 0);
}

function unwrap(owner: Package, command: ScriptCommand, depth: number): ScriptCommand[] {
  const [first, ...rest] = command.words;
  if (first === undefined || depth > MAX_DEPTH) return [];
  const next = (words: string[]): ScriptCommand[] => unwrap(owner, { ...command, words }, depth + 1);
  const nextLine = (line: string, args: string[] = []): ScriptCommand[] =>
    splitLine(line).flatMap((words, at, all) => next(at === all.length - 1 ? [...words, ...args] : words));

  const [, name, value] = /^(\w+)=(.*)/s.exec(first) ?? [];
  if (name !== undefined)
    return unwrap(owner, { ...command, words: rest, env: { ...command.env, [name]: value! } }, depth);
  const program = path.basename(first);
  if (LAUNCHERS.includes(program)) return next(skipOptions(rest));
  if (ENV_LOADERS.includes(program))
    return next(rest.includes('--') ? rest.slice(rest.indexOf('--') + 1) : skipOptions(rest));
  if (program === 'concurrently') return rest.flatMap((line) => nextLine(line.replace(/^npm:/, 'npm run ')));
  if (SCRIPT_RUNNERS.includes(program)) return rest.flatMap((script) => nextLine(owner.scripts[script] ?? ''));
  if (/^(?:ba)?sh$/.test(program) && rest[0] === '-c') return nextLine(rest[1] ?? '');
  if (program === 'nodemon') return nextLine(...readNodemon(owner, rest));
  if (MANAGERS.includes(program)) {
    const [script = '', ...args] = skipOptions(rest[0] === 'run' ? rest.slice(1) : rest);
    if (rest.some((word) => /^(?:-[wrFC]$|--(?:workspace|filter|prefix|cwd)|workspace)/.test(word))) return [command];
    if (script in owner.scripts)
      return nextLine(
        owner.scripts[script]!,
        args.filter((word) => word !== '--'),
      );
    if (program !== 'bun') return next([script, ...args]);
  }
  const at = rest.findIndex((word) => word.startsWith('--env-file'));
  if (at < 0) return [command];
  return next([first, ...rest.toSpliced(at, rest[at]!.includes('=') ? 1 : 2)]);
}

function skipOptions(words: string[]): string[] {
  if (words[0]?.startsWith('-') !== true) return words;
  return skipOptions(words.slice(['-e', '-f', '--file', '-v'].includes(words[0]) ? 2 : 1));
}

/** Returns the command that nodemon runs and the extra arguments it passes. */
function readNodemon({ directory }: Package, words: string[]): [string, string[]] {
  const takesValue = (word = ''): boolean => /^(?:-[wiexd]|--(?:watch|ignore|ext|exec|delay|config))$/.test(word);
  const valueOf = (option: string): string | undefined => words.find((_word, at) => words[at - 1] === option);
  const { exec = 'node' } = readYaml<{ exec: string }>(path.join(directory, valueOf('--config') ?? 'nodemon.json'));
  const args = words.filter((word, at) => !takesValue(word) && !takesValue(words[at - 1]));
  return [valueOf('--exec') ?? valueOf('-x') ?? exec, args];
}
