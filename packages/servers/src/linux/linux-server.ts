/** Any Linux program as a real server. barksim knows nothing of its protocol. */
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import type { Duration } from '@barksim/authoring';
import { toMicros } from '@barksim/authoring/internal';
import { baseDirectoryOf, checkOptionTypes, findFile, type Environment, type OptionTypes } from '@barksim/processes';
import { digestOf, type NodeProcess, type ProcessOptions } from '@barksim/services/internal';
import {
  checkArguments,
  checkOptionNames,
  ContractError,
  rememberCaller,
  ScenarioError,
  type OptionNames,
} from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import { findAccessProblem, type Installation } from '../supervised/installation.ts';
import type { NodeLaunch, ServerPlace, ServerSetup } from '../supervised/launch.ts';
import type { CreateProtocol } from '../supervised/protocol.ts';
import { realServer } from '../supervised/real-server.ts';
import { Agreements } from './agreements.ts';
import { checkAssertion, SDK_ENVIRONMENT } from './sdk-assertions.ts';

export interface LinuxServerOptions extends Pick<ProcessOptions, 'onError'> {
  /** The program: a name on the PATH, or a path. A relative path starts at the package of the scenario. */
  readonly command: string;
  /** The port for clients. The boot has ended once the program listens on it. Its other ports work too. */
  readonly port: number;
  /** Command-line arguments. The program runs in `/data`, so a file of the project needs an absolute path. */
  readonly args?: readonly string[] | ((place: ServerPlace) => readonly string[]);
  /** Environment variables. The program sees no others, except `PATH`, `TZ`, `LC_ALL` and one for assertions. */
  readonly env?: Environment | ((place: ServerPlace) => Environment);
  /** The files in its working directory `/data` at the start of a run: texts by relative path. */
  readonly files?: Readonly<Record<string, string>> | ((place: ServerPlace) => Readonly<Record<string, string>>);
  /** The time between the first starts of two nodes, for a member that can only join a cluster with a leader. Default: 0. */
  readonly stagger?: Duration;
  /**
   * Patterns for the lines that the nodes of a group print, by the name of their check. Lines with the same group `key` must
   * have the same group `value`. Without that group, they must come from the same node.
   */
  readonly agree?: Readonly<Record<string, RegExp>>;
}

const OPTION_NAMES: OptionNames<LinuxServerOptions> = {
  command: true,
  port: true,
  args: true,
  env: true,
  files: true,
  stagger: true,
  agree: true,
  onError: true,
};
const GROUP_TYPES: OptionTypes = {
  command: [(value) => isText(value) && value !== '', "a program, such as 'memcached'. Its arguments go into `args`"],
  port: [(value) => Number.isInteger(value) && Number(value) > 0 && Number(value) < 65_536, 'a port'],
  agree: [
    (value) => Object.prototype.toString.call(value) === '[object Object]',
    'patterns by the names of their checks',
  ],
};
const NODE_TYPES: OptionTypes = {
  args: [(value) => Array.isArray(value) && value.every(isText), "a list of strings, such as ['--port', '80']"],
  env: [isRecordOfTexts, "strings by name, such as { PORT: '80' }"],
  files: [
    (value) => isRecordOfTexts(value) && Object.keys(value).every(isPlainPath),
    "texts by relative path, such as { 'conf/server.conf': 'port 80' }",
  ],
};
/** Debian has some servers in these folders, which are not on the PATH of ordinary users. */
const SERVER_FOLDERS = ['/usr/local/sbin', '/usr/sbin'];

/**
 * Experimental: runs an installed Linux program unchanged, on virtual time and on the simulated network. The program must
 * stay in the foreground and use TCP or UDP over IPv4. It may need a system call that barksim refuses.
 *
 * Throws ScenarioError if an option is invalid. A missing program is an error of the first run.
 *
 * @experimental
 * @example
 * import { linuxServer } from 'barksim/servers';
 *
 * const cache = linuxServer({ command: 'memcached', args: ['--listen=0.0.0.0'], port: 11211 });
 */
export function linuxServer(options: LinuxServerOptions): NodeProcess {
  const [base, locate] = [baseDirectoryOf(linuxServer), rememberCaller(linuxServer)];
  return checkArguments(locate, () => {
    if (options?.command === undefined || options.port === undefined)
      throw new ContractError(
        "linuxServer() needs `command` and `port`, such as { command: 'memcached', port: 11211 }",
      );
    checkOptionNames(options, OPTION_NAMES, 'linuxServer()');
    checkOptionTypes(options, GROUP_TYPES);
    const constants = Object.entries(options).filter(([, value]) => typeof value !== 'function');
    checkOptionTypes(Object.fromEntries(constants), NODE_TYPES);
    const { command, port, onError } = options;
    const ownFile = command.includes('/') && !path.isAbsolute(command) ? findFile('program', command, base) : undefined;
    const describe = (): ServerSetup => ({
      // A change of a program of the project invalidates its tapes.
      digest: digestOf('linux', port, ownFile === undefined ? identify(command, base) : hashOfFile(ownFile)),
      hasUnknownInputs: true,
      prepare: () => ({
        launch: {
          installation: findProgram(ownFile ?? command, locate),
          args: [],
          env: SDK_ENVIRONMENT,
          port,
          showsOutput: true,
        },
        image: new Map(),
      }),
      forNode: (place) => checkArguments(locate, () => launchAt(place, options, base)),
    });
    const createProtocol = protocolOf(options);
    return realServer({
      listening: { port },
      describe,
      createProtocol,
      ...(onError && { onError }),
    });
  });
}

function protocolOf({ agree = {}, stagger }: LinuxServerOptions): CreateProtocol {
  const agreements = new Agreements(agree);
  const staggerMicros = stagger === undefined ? 0 : toMicros(stagger, '`stagger`');
  return (_link, host, _previous, run) => {
    const checkAgreement = agreements.watch(host, run);
    return {
      startDelayMicros: host.place.index * staggerMicros,
      retriesJoin: true,
      onLine(line) {
        checkAssertion(host, line);
        checkAgreement(stripVTControlCharacters(line));
      },
    };
  };
}

function launchAt(
  place: ServerPlace,
  { args = [], env = {}, files = {} }: LinuxServerOptions,
  base: string,
): NodeLaunch {
  const launch = {
    args: typeof args === 'function' ? args(place) : args,
    env: typeof env === 'function' ? env(place) : env,
    files: typeof files === 'function' ? files(place) : files,
  };
  checkOptionTypes(launch, NODE_TYPES);
  const digest = withoutGuards(() => digestOf({ ...launch, args: launch.args.map((each) => identify(each, base)) }));
  return { ...launch, digest };
}

/** Returns a word of the command, or the hash of the project's file that it names. That is the same in each checkout. */
function identify(word: string, base: string): string {
  return word.startsWith(path.join(base, '/')) && isFile(word) ? hashOfFile(word) : word;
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
  const remedy = command.includes(' ') ? 'Its arguments go into `args`' : 'Install it, or set `command` to its path';
  throw new ScenarioError(`the scenario needs the program '${command}', which is not installed. ${remedy}`, locate());
}

function isFile(file: string): boolean {
  return fs.existsSync(file) && fs.statSync(file).isFile();
}

function hashOfFile(file: string): string {
  return createHash('sha256').update(fs.readFileSync(file)).digest('hex');
}

function isText(value: unknown): boolean {
  return typeof value === 'string';
}

function isRecordOfTexts(value: unknown): value is Record<string, string> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) && Object.values(value).every(isText);
}

function isPlainPath(file: string): boolean {
  return file.split('/').every((name) => !['', '.', '..'].includes(name));
}
