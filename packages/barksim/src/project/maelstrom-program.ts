/** Makes a scenario of the command line `--maelstrom WORKLOAD COMMAND`. */
import fs from 'node:fs';
import path from 'node:path';
import { MAELSTROM_FAULTS, MAELSTROM_WORKLOADS, maelstromScenario } from '@barksim/servers/internal';
import type { Scenario } from '@barksim/sim-core';
import { unknownName, UsageError } from '../errors/usage-error.ts';
import { PROGRAMS_PREFIX, splitVariable, type Programs } from './programs.ts';

/** Throws UsageError if the workload or the program is unknown. */
export function createMaelstromScenario(
  workload: string,
  { files, env = [], faults, duration, nodes }: Programs,
): Scenario {
  if (!MAELSTROM_WORKLOADS.includes(workload))
    throw unknownName('workload of --maelstrom', workload, MAELSTROM_WORKLOADS);
  // A command with options of its own comes in quotes. It runs in another folder.
  const words = files.length === 1 && !isFile(files[0]!) ? files[0]!.trim().split(/\s+/) : files;
  const [command = '', ...args] = words.map((word) => (isPath(word) ? path.resolve(word) : word));
  if (command === '' || (command.includes('/') && !isFile(command)))
    throw new UsageError(
      `unknown program ${JSON.stringify(words[0])}: expected a built program such as ./my-raft, or a command such as python3 raft.py`,
    );
  return maelstromScenario({
    name: `${PROGRAMS_PREFIX}maelstrom-${workload}`,
    workload,
    program: { command, args, env: Object.fromEntries(env.map(splitVariable)) },
    nodeCount: nodes,
    faults: faults?.map(readFault),
    loadMicros: duration,
  });
}

function readFault(kind: string): (typeof MAELSTROM_FAULTS)[number] {
  const known = MAELSTROM_FAULTS.find((each) => each === kind);
  if (known === undefined) throw unknownName('fault for --maelstrom', kind, MAELSTROM_FAULTS);
  return known;
}

/** A plain word may be a subcommand that has the name of a folder. */
function isPath(word: string): boolean {
  return isFile(word) || (/[./]/.test(word) && fs.existsSync(word));
}

function isFile(word: string): boolean {
  return fs.existsSync(word) && fs.statSync(word).isFile();
}
