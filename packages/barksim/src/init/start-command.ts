/** Finds out how a project starts its service: from its start script, its main file, or the usual names of files. */
import fs from 'node:fs';
import path from 'node:path';
import type { UserProject } from './user-project.ts';

export interface StartCommand {
  /** Relative to the project, such as `./src/server.ts`. */
  readonly file: string;
  readonly env: Readonly<Record<string, string>>;
  readonly args: readonly string[];
  readonly nodeOptions: readonly string[];
}

const PROGRAM_FILE = /\.[cm]?[jt]s$/;
const RUNS_PROGRAMS = /^(?:node|nodemon|tsx|ts-node|ts-node-dev)$/;
const VARIABLE = /^([A-Z_][A-Z\d_]*)=(.*)/;
/** The options that load a file first. barksim compiles TypeScript itself. */
const PRELOAD = /(?<= |^)(--import|--require|-r)[ =](?!tsx|ts-node)(\S+)/g;
const USUAL_FILES = ['server', 'index', 'main', 'app'].flatMap((name) => [`src/${name}`, name]);
const EXTENSIONS = ['.ts', '.mts', '.js', '.mjs', '.cjs'];

/** Returns undefined if the project has no program file. */
export function findStartCommand({ directory, startScripts, mainFile }: UserProject): StartCommand | undefined {
  const plain = [...(mainFile === undefined ? [] : [mainFile]), ...USUAL_FILES];
  const commands = [
    ...startScripts.flatMap((script) => script.split('&&').flatMap(readCommand)),
    ...plain.map((file) => ({ file, env: {}, args: [], nodeOptions: [] })),
  ];
  return commands.flatMap((command) => {
    const file = findSource(directory, command.file);
    return file === undefined ? [] : [{ ...command, file }];
  })[0];
}

function readCommand(line: string): StartCommand[] {
  const words = line.replaceAll(/["']/g, '').trim().split(/\s+/);
  const start = words.findIndex((word) => RUNS_PROGRAMS.test(word));
  if (start < 0) return [];
  const options = words.slice(start + 1).join(' ');
  const rest = options.replaceAll(/(?<= |^)(?:--import|--require|-r|--loader)[ =]\S+/g, '').split(' ');
  const at = rest.findIndex((word) => !word.startsWith('-') && (PROGRAM_FILE.test(word) || word.includes('/')));
  if (at < 0) return [];
  const variables = words
    .slice(0, start)
    .flatMap((word) => (VARIABLE.test(word) ? [VARIABLE.exec(word)!.slice(1)] : []));
  const nodeOptions = [...options.matchAll(PRELOAD)].flatMap(([, option, file]) => [
    option === '-r' ? '--require' : option!,
    file!,
  ]);
  return [{ file: rest[at]!, env: Object.fromEntries(variables), args: rest.slice(at + 1), nodeOptions }];
}

/** Prefers the source to the result of a build, which may be missing or stale. */
function findSource(directory: string, file: string): string | undefined {
  const given = path.posix.normalize(file);
  const base = given.replace(PROGRAM_FILE, '');
  const built = /^(?:dist|build|lib|out)\/(?:src\/)?/;
  const sources = built.test(base) ? [`${base.replace(built, 'src/')}.ts`] : [];
  const found = [...sources, given, ...EXTENSIONS.map((extension) => base + extension)].find(
    (each) => fs.statSync(path.join(directory, each), { throwIfNoEntry: false })?.isFile() === true,
  );
  return found === undefined ? undefined : `./${found}`;
}
