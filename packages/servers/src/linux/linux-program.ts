/** Validates the options for a user's Linux program, and finds its files on this machine. */
import path from 'node:path';
import { ARGUMENTS, digestOf, ENVIRONMENT, findFile, type Environment } from '@barksim/processes';
import { checkArguments, ScenarioError } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import * as s from '@barksim/sim-core/schema';
import type { Caller } from '../process/define-server.ts';
import { findAccessProblem, type Installation } from '../supervised/installation.ts';
import type { Launch, NodeLaunch, ServerPlace, ServerSetup } from '../supervised/launch.ts';
import { hashOfFile, isFile, isProjectFile, openRepository } from '../supervised/project-files.ts';
import { SDK_ENVIRONMENT } from './sdk-assertions.ts';

export interface LinuxProgramOptions {
  /** The program to run: a name on the PATH, or a path. Relative paths start from the scenario's package. */
  readonly command: string;
  /** Command-line arguments. The program runs in `/data`, so use absolute paths for project files. */
  readonly args?: readonly string[] | ((place: ServerPlace) => readonly string[]);
  /** Environment variables. Nothing else is set except `PATH`, `TZ`, `LC_ALL` and `ANTITHESIS_SDK_LOCAL_OUTPUT`. */
  readonly env?: Environment | ((place: ServerPlace) => Environment);
  /** Files to create in the working directory, `/data`, at the start of a run. Maps relative paths to contents. */
  readonly files?: Readonly<Record<string, string>> | ((place: ServerPlace) => Readonly<Record<string, string>>);
}

const FILES = s.recordOf(
  s.text,
  "file contents by relative path, such as { 'conf/server.conf': 'port 80' }",
  s.satisfying(isPlainPath, "a relative path inside /data, such as 'conf/server.conf'"),
);
const LAUNCH = s.fields({ args: ARGUMENTS, env: ENVIRONMENT, files: FILES });

export const PROGRAM_OPTIONS: s.Entries<LinuxProgramOptions> = {
  command: s.nonBlank("a program, such as 'memcached'. Put its arguments in `args`"),
  args: s.orFunction(ARGUMENTS),
  env: s.orFunction(ENVIRONMENT),
  files: s.orFunction(FILES),
};
/** Debian installs some servers in these folders, which aren't on a regular user's PATH. */
const SERVER_FOLDERS = ['/usr/local/sbin', '/usr/sbin'];

/** Returns a factory for the program's `ServerSetup`. Throws ContractError if a relative `command` doesn't exist. */
export function describeProgram(
  options: LinuxProgramOptions,
  access: Pick<Launch, 'port' | 'hasStreams'>,
  { base, locate }: Caller,
): () => ServerSetup {
  const { command } = options;
  const ownFile = command.includes('/') && !path.isAbsolute(command) ? findFile('program', command, base) : undefined;
  const repository = withoutGuards(() => openRepository(base));
  return () => ({
    // Changing a program in the project invalidates its server recordings.
    digest: digestOf('linux', access.port, ownFile === undefined ? identify(command, base) : hashOfFile(ownFile)),
    project: base,
    prepare: () => ({
      launch: {
        installation: findProgram(ownFile ?? command, locate),
        args: [],
        env: SDK_ENVIRONMENT,
        showsOutput: true,
        repository,
        ...access,
      },
      image: new Map(),
    }),
    forNode: (place) => checkArguments(locate, () => launchAt(place, options, base)),
  });
}

function launchAt(
  place: ServerPlace,
  { args = [], env = {}, files = {} }: LinuxProgramOptions,
  base: string,
): NodeLaunch {
  const launch = {
    args: typeof args === 'function' ? args(place) : args,
    env: typeof env === 'function' ? env(place) : env,
    files: typeof files === 'function' ? files(place) : files,
  };
  s.checkOptions(launch, LAUNCH, place.name);
  const digest = withoutGuards(() => digestOf({ ...launch, args: launch.args.map((each) => identify(each, base)) }));
  return { ...launch, digest };
}

/** Returns an argument's cache key: the content hash if it is a project file's path, or else the argument itself. */
function identify(word: string, base: string): string {
  return isProjectFile(base, word) ? hashOfFile(word) : word;
}

function findProgram(command: string, locate: () => string | undefined): Installation {
  const folders = [...(process.env['PATH'] ?? '').split(path.delimiter), ...SERVER_FOLDERS];
  const files = [...new Set(folders.map((folder) => path.resolve(folder, command)))].filter(isFile);
  const binary = files.find((file) => findAccessProblem(file) === undefined);
  if (binary !== undefined) return { name: path.basename(binary), major: 0, binary, identity: hashOfFile(binary) };
  if (files.length > 0)
    throw new ScenarioError(
      `the scenario needs the program '${command}', but ${findAccessProblem(files[0]!)}`,
      locate(),
    );
  const remedy = command.includes(' ')
    ? 'Put its arguments in `args`'
    : `Install it, or set \`command\` to its path, such as './${path.basename(command)}'`;
  throw new ScenarioError(`the scenario needs the program '${command}', which is not installed. ${remedy}`, locate());
}

function isPlainPath(file: string): boolean {
  return file.split('/').every((name) => !['', '.', '..'].includes(name));
}
