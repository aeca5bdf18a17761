/** Finds the program of a real server on this machine. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { ContractError, ScenarioError } from '@barksim/sim-core';

/** The names of a package for the package managers of Debian and Fedora. */
interface PackageNames {
  readonly apt: string;
  readonly dnf: string;
}

/** How to find a server. */
export interface Product {
  /** Such as `PostgreSQL`. */
  readonly name: string;
  readonly program: string;
  /** The environment variable with the path of the program. */
  readonly variable: string;
  readonly packages: PackageNames;
  /** The supported major versions. */
  readonly versions: readonly number[];
  /** Returns the folders in which distributions install a version, if they are not on the PATH. */
  foldersOf(version: number): readonly string[];
}

/** Chooses among the installed programs of a server. */
export interface InstallationOptions {
  /** The major version. Default: the one on the PATH, or else the newest one in the usual folders. */
  readonly version?: number;
  /** The path of the server's program. Default: `BARKSIM_POSTGRES` or `BARKSIM_REDIS`, or else barksim searches. */
  readonly binary?: string;
}

export interface Installation {
  /** Such as `PostgreSQL 16.4`. */
  readonly name: string;
  readonly major: number;
  readonly binary: string;
  /** Changes if the program is replaced. */
  readonly identity: string;
}

/** Throws ContractError if an option is invalid. */
export function checkInstallationOptions({ name, versions }: Product, { version, binary }: InstallationOptions): void {
  if (version !== undefined && !versions.includes(version))
    throw new ContractError(
      `invalid version ${JSON.stringify(version)} of ${name}: expected one of ${versions.join(', ')}`,
    );
  if (binary !== undefined && typeof binary !== 'string') throw new ContractError('invalid `binary`: expected a path');
}

/** Throws ScenarioError if no suitable program is installed. */
export function findInstallation(product: Product, options: InstallationOptions): Installation {
  const { name, program, variable, packages } = product;
  if (process.platform !== 'linux')
    refuse(
      `the real ${name} runs only on Linux. Use a dev container: \`npx barksim init --devcontainer\` writes its file`,
    );
  const versions = options.version === undefined ? product.versions : [options.version];
  const wanted = `${name} ${versions.length === 1 ? versions[0] : `${versions[0]} to ${versions.at(-1)}`}`;
  const given = options.binary ?? (process.env[variable] || undefined);
  const onPath = (process.env['PATH'] ?? '').split(path.delimiter);
  const folders = [...onPath, ...versions.toReversed().flatMap((version) => product.foldersOf(version))];
  const others = new Set<string>();
  for (const file of given === undefined ? folders.map((folder) => path.join(folder, program)) : [given]) {
    const found = examine(product, file);
    if (found !== undefined && versions.includes(found.major)) return found;
    if (found !== undefined) others.add(found.name);
  }
  const but = others.size === 0 ? '' : `, but ${[...others].join(' and ')}`;
  if (given !== undefined) {
    const source = options.binary === undefined ? variable : 'the option `binary`';
    refuse(`${source} is ${given}, which is not ${wanted}${but}: expected the path of the program ${program}`);
  }
  const how = others.size === 0 ? installCommand(packages) : 'its makers and conda-forge have all versions';
  const remedy = `Install it: ${how}. If it is in another place, set ${variable} to the path of ${program}`;
  return refuse(`the scenario needs ${wanted}, which is not installed${but && `${but} is`}. ${remedy}`);
}

export function installCommand({ apt, dnf }: PackageNames): string {
  return fs.existsSync('/usr/bin/dnf') ? `sudo dnf install ${dnf}` : `sudo apt-get install ${apt}`;
}

function examine(product: Product, file: string): Installation | undefined {
  // `statSync` throws for a folder on the PATH that this user may not enter.
  const status = fs.existsSync(file) ? fs.statSync(file) : undefined;
  if (status?.isDirectory() === true) return examine(product, path.join(file, product.program));
  if (status === undefined) return undefined;
  const binary = path.resolve(file);
  const { stdout } = spawnSync(binary, ['--version'], { encoding: 'utf8', env: {} });
  const [, version, major] = /(?:\(PostgreSQL\) |server v=)((\d+)[\w.]*)/.exec(stdout ?? '') ?? [];
  if (version === undefined) return undefined;
  return {
    // Some distributions install Valkey as `redis-server`.
    name: `${stdout.startsWith('Valkey') ? 'Valkey' : product.name} ${version}`,
    major: Number(major),
    binary,
    identity: `${binary} ${status.size} ${stdout}`,
  };
}

function refuse(problem: string): never {
  throw new ScenarioError(problem, undefined);
}
