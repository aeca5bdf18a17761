/** Program files that are passed on the command line and run together without a scenario file. */
import { formatDuration, type ConfiguredBy, type FaultKind, type Micros } from '@barksim/sim-core';
import { maskVariable } from '@barksim/wire';

/** The program files and their options. This must be plain data, because it is sent to worker threads as JSON. */
export interface Programs {
  /** File paths, optionally prefixed with host names, as in `n1,n2=src/server.ts`. */
  readonly files: readonly string[];
  /** Environment variables in the form `NAME=VALUE`. */
  readonly env: readonly string[] | undefined;
  readonly faults: readonly FaultKind[] | undefined;
  readonly duration: Micros | undefined;
  readonly disable: readonly string[] | undefined;
  /** The hosts passed to `--stub`. They represent third-party services, so barksim never crashes them. */
  readonly stub: readonly string[] | undefined;
  /** A Maelstrom workload. If set, `files` holds a single command and its arguments. */
  readonly maelstrom?: string | undefined;
  /** The last finished part of the 6.5840 Raft lab, such as `C`. If set, `files` holds the checkout's folder. */
  readonly lab?: string | undefined;
  /** The number of nodes that run the Maelstrom command or the lab's Raft. */
  readonly nodes?: number | undefined;
}

/** Name prefix for scenarios made from program files. The rest of the name is a label, never used as a file path. */
export const PROGRAMS_PREFIX = 'programs/';

export function configuredByOf({ maelstrom, lab }: Programs): ConfiguredBy {
  return (maelstrom ?? lab) === undefined ? 'options' : 'preset';
}

export function splitVariable(definition: string): [name: string, value: string] {
  const at = definition.indexOf('=');
  return [definition.slice(0, at), definition.slice(at + 1)];
}

/** Returns the arguments of a command that runs these programs again. Credentials are masked. */
export function wordsOfPrograms(programs: Programs): string[] {
  const { files, maelstrom, lab, nodes, env = [], faults, duration, disable = [], stub = [] } = programs;
  return [
    ...files,
    ...(maelstrom === undefined ? [] : ['--maelstrom', maelstrom]),
    ...(lab === undefined ? [] : ['--lab', lab]),
    ...(nodes === undefined ? [] : ['--nodes', String(nodes)]),
    ...env.map(splitVariable).flatMap(([name, value]) => ['--env', `${name}=${maskVariable(name, value)}`]),
    ...(faults === undefined ? [] : ['--faults', faults.join(',') || 'none']),
    ...(duration === undefined ? [] : ['--duration', formatDuration(duration)]),
    ...stub.flatMap((host) => ['--stub', host]),
    ...disable.flatMap((rule) => ['--disable', rule]),
  ];
}
