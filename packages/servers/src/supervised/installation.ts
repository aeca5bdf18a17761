/** Finds a real server's executable on this machine. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { findHome } from '@barksim/processes';
import { ScenarioError } from '@barksim/sim-core';
import { isFile } from './project-files.ts';
import { SERVER_USER } from './server-directory.ts';
import { quoteLines } from './server-error.ts';

/** A package's name in Debian, Fedora and conda-forge, where available. */
interface PackageNames {
  readonly apt?: string;
  readonly dnf?: string;
  readonly conda?: string;
}

/** Describes a server product, such as PostgreSQL, and how to find its executable. */
export interface Product {
  /** The display name, such as `PostgreSQL`. */
  readonly name: string;
  /** Possible executable names, in order of preference. */
  readonly programs: readonly string[];
  /** The environment variable that overrides the executable's path. */
  readonly variable: string;
  readonly packages: PackageNames;
  readonly versions: readonly number[];
  /** Returns the folders in which distributions install a version, if they are not on the PATH. */
  foldersOf(version: number): readonly string[];
  /** Extracts the name and version from `--version` output, such as `PostgreSQL 16.4`. */
  readVersion(output: string): string | undefined;
}

/** Options that select which installation of a server to use. */
export interface InstallationOptions {
  /** The major version. By default, barksim uses the one on the PATH, then the newest one in the usual folders. */
  readonly version?: number;
  /** The path to the executable. By default, barksim checks a variable such as `BARKSIM_POSTGRES`, then searches. */
  readonly binary?: string;
}

export interface Installation {
  /** The name and version, such as `PostgreSQL 16.4`. */
  readonly name: string;
  readonly major: number;
  readonly binary: string;
  /** A string that changes when the executable is replaced. */
  readonly identity: string;
}

/** The folder in the home directory that holds one conda environment per server. */
const CONDA_FOLDER = '.barksim';
/** How many lines of output to show if the executable fails to run. */
const SHOWN_LINES = 5;

/** Finds a server's executable on this machine. Throws ScenarioError if no suitable version is installed. */
export function findInstallation(product: Product, options: InstallationOptions, base = '.'): Installation {
  const { name, variable, packages } = product;
  const program = product.programs.join(' or ');
  if (process.platform !== 'linux')
    throw new ScenarioError(
      `the real ${name} runs only on Linux. Use a dev container: \`npx barksim init --devcontainer\` sets one up`,
    );
  const versions = options.version === undefined ? product.versions : [options.version];
  const wanted = `${name} ${versions.length === 1 ? versions[0] : `${versions[0]} to ${versions.at(-1)}`}`;
  const given = options.binary ? path.resolve(base, options.binary) : process.env[variable] || undefined;
  const onPath = (process.env['PATH'] ?? '').split(path.delimiter);
  const usual = versions.toReversed().flatMap((version) => product.foldersOf(version));
  const folders = new Set([...onPath, ...usual, ...condaFolders(packages, versions)]);
  const others = new Set<string>();
  let unusable: string | undefined;
  for (const file of (given === undefined ? [...folders] : [given]).flatMap((each) => listPrograms(product, each))) {
    const found = examine(product, file);
    if (typeof found === 'string') unusable ??= found;
    else if (found !== undefined && versions.includes(found.major)) return found;
    else if (found !== undefined) others.add(found.name);
  }
  if (unusable !== undefined && (given !== undefined || others.size === 0))
    throw new ScenarioError(`the scenario needs ${wanted}, but ${unusable}`);
  const but = others.size === 0 ? '' : `, but ${[...others].join(' and ')}`;
  if (given !== undefined) {
    const source = options.binary === undefined ? variable : 'the option `binary`';
    throw new ScenarioError(`${source} is ${given}, which is not ${wanted}${but}: expected the path to ${program}`);
  }
  const how = others.size === 0 ? installCommand(packages) : condaCommand(packages.conda, options.version);
  const remedy = `Install it: ${how}. If it is installed elsewhere, set ${variable} to the path of ${program}`;
  const installed = but && `${but} ${others.size === 1 ? 'is' : 'are'}`;
  throw new ScenarioError(`the scenario needs ${wanted}, which is not installed${installed}. ${remedy}`);
}

export function installCommand({ apt, dnf, conda }: PackageNames): string {
  const [manager, names] = fs.existsSync('/usr/bin/dnf') ? ['dnf', dnf] : ['apt-get', apt];
  return names === undefined ? condaCommand(conda) : `sudo ${manager} install ${names}`;
}

function condaFolders({ conda }: PackageNames, versions: readonly number[]): string[] {
  if (conda === undefined) return [];
  const names = [conda, ...versions.toReversed().map((version) => `${conda}-${version}`)];
  const home = findHome();
  const parents = home === undefined ? ['/opt'] : [path.join(home, CONDA_FOLDER), '/opt'];
  return parents.flatMap((parent) => names.map((name) => path.join(parent, name, 'bin')));
}

/** Returns a command that installs the server where `findInstallation` looks for it. */
function condaCommand(name: string | undefined, version?: number): string {
  if (name === undefined) return 'download it from the official website';
  // If barksim runs as root, servers run as `nobody`, who can't access root's home folder.
  const folder = process.getuid?.() === 0 ? '/opt' : `~/${CONDA_FOLDER}`;
  // Each version has its own folder, because the command replaces what is there.
  const target = version === undefined ? `${name} ${name}` : `${name}-${version} ${name}=${version}`;
  return `micromamba create -c conda-forge -p ${folder}/${target}`;
}

/** Lists the candidate executables at `place`, which may be a file or a folder. */
function listPrograms({ programs }: Product, place: string): string[] {
  return [place, ...programs.map((program) => path.join(place, program))].filter(isFile);
}

/** Explains why `SERVER_USER` can't run a program and how to fix it. Returns undefined if there is no problem. */
export function findAccessProblem(binary: string, reinstall?: string): string | undefined {
  const canRun = (user: typeof SERVER_USER): boolean =>
    spawnSync('/bin/sh', ['-c', 'test -x "$0"', binary], { ...user, cwd: '/', env: {} }).status === 0;
  if (canRun(SERVER_USER)) return undefined;
  if (!canRun({}))
    return (
      `${binary} is not executable. If it is source code, compile it and use the result. ` +
      `Otherwise, run \`chmod a+x\` on it, and check that its file system isn't mounted noexec`
    );
  const install = reinstall === undefined ? '' : `: ${reinstall}`;
  return (
    `the user 'nobody' cannot run ${binary}, and servers run as that user when barksim runs as root. ` +
    `Run barksim as another user, or install the program in a folder that everyone can read, such as /opt${install}`
  );
}

/**
 * Identifies an executable by running `--version` as `SERVER_USER`. Returns an error message if it doesn't run, or
 * undefined if it is a different product.
 */
function examine(product: Product, file: string): Installation | string | undefined {
  const binary = path.resolve(file);
  const options = { ...SERVER_USER, cwd: '/', env: {}, encoding: 'utf8' } as const;
  const { stdout, stderr, status, signal, error } = spawnSync(binary, ['--version'], options);
  const name = product.readVersion(stdout ?? '');
  if (name === undefined && status === 0) return undefined;
  if (name === undefined) {
    const how = error?.message ?? `\`--version\` exits with ${signal ?? `code ${status}`}`;
    const remedy =
      `Reinstall it with its libraries: ${installCommand(product.packages)}. ` +
      `Or set ${product.variable} to another build`;
    const output = stderr ? `. It prints:${quoteLines(stderr.trim().split('\n').slice(0, SHOWN_LINES))}` : '';
    return (
      findAccessProblem(binary, product.packages.conda && condaCommand(product.packages.conda)) ??
      `${binary} does not run (${how}). ${remedy}${output}`
    );
  }
  const major = Number.parseInt(name.split(' ').at(-1)!);
  return { name, major, binary, identity: `${binary} ${fs.statSync(binary).size} ${stdout}` };
}
