/** Program files that run together without a scenario, as the command line names them. */
import { formatDuration, type FaultKind, type Micros } from '@barksim/sim-core';
import { maskVariable } from '@barksim/wire';

/** Plain data, because worker threads get it as JSON. */
export interface Programs {
  /** Each is a file, or host names and a file: `n1,n2=src/server.ts`. */
  readonly files: readonly string[];
  /** Each is `NAME=VALUE`. */
  readonly env: readonly string[] | undefined;
  readonly faults: readonly FaultKind[] | undefined;
  readonly duration: Micros | undefined;
  readonly disable: readonly string[] | undefined;
  /** The hosts that are stubs. */
  readonly stub: readonly string[] | undefined;
  /** A workload of Maelstrom. `files` are then the words of one command. */
  readonly maelstrom?: string | undefined;
  /** The number of nodes that run this command. */
  readonly nodes?: number | undefined;
}

/** The name of their scenario starts with this. The rest is only a label: it never says which files to run. */
export const PROGRAMS_PREFIX = 'programs/';

export function splitVariable(definition: string): [name: string, value: string] {
  const at = definition.indexOf('=');
  return [definition.slice(0, at), definition.slice(at + 1)];
}

/** Returns the arguments of a command that runs these programs again. Credentials are masked. */
export function wordsOfPrograms(programs: Programs): string[] {
  const { files, maelstrom, nodes, env = [], faults, duration, disable = [], stub = [] } = programs;
  return [
    ...files,
    ...(maelstrom === undefined ? [] : ['--maelstrom', maelstrom]),
    ...(nodes === undefined ? [] : ['--nodes', String(nodes)]),
    ...env.map(splitVariable).flatMap(([name, value]) => ['--env', `${name}=${maskVariable(name, value)}`]),
    ...(faults === undefined ? [] : ['--faults', faults.join(',') || 'none']),
    ...(duration === undefined ? [] : ['--duration', formatDuration(duration)]),
    ...stub.flatMap((host) => ['--stub', host]),
    ...disable.flatMap((rule) => ['--disable', rule]),
  ];
}
