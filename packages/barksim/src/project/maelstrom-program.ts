/** Creates the scenario for `--maelstrom WORKLOAD COMMAND`. */
import fs from 'node:fs';
import path from 'node:path';
import { unknownName, UsageError } from '@barksim/project';
import { MAELSTROM_FAULTS, MAELSTROM_WORKLOADS, maelstromScenario } from '@barksim/servers/internal';
import type { Scenario } from '@barksim/sim-core';
import { PROGRAMS_PREFIX, splitVariable, type Programs } from './programs.ts';

/** Throws UsageError if the workload or the program is unknown. */
export function createMaelstromScenario(
  workload: string,
  { files, env = [], faults, duration, nodes }: Programs,
): Scenario {
  if (!MAELSTROM_WORKLOADS.includes(workload)) throw unknownName('--maelstrom workload', workload, MAELSTROM_WORKLOADS);
  // A command with its own options arrives as one quoted word. It runs in another folder, so make its paths absolute.
  const words = files.length === 1 && !isFile(files[0]!) ? files[0]!.trim().split(/\s+/) : files;
  const [command = '', ...args] = words.map((word) => (isPath(word) ? path.resolve(word) : word));
  if (!isProgram(command))
    throw new UsageError(
      `cannot run ${JSON.stringify(words[0])}: ` +
        'expected an executable file such as ./my-raft, or a command such as python3 raft.py',
    );
  // Include the program's name so that different programs get different failure files.
  const { name } = path.parse(args.findLast(isFile) ?? command);
  return maelstromScenario({
    name: `${PROGRAMS_PREFIX}${workload}-${name.replaceAll(/\W+/g, '-')}`,
    workload,
    program: { command, args, env: Object.fromEntries(env.map(splitVariable)) },
    nodeCount: nodes,
    faults: faults?.map(readFault),
    loadMicros: duration,
  });
}

function readFault(kind: string): (typeof MAELSTROM_FAULTS)[number] {
  const known = MAELSTROM_FAULTS.find((each) => each === kind);
  if (known === undefined) throw unknownName('--maelstrom fault', kind, MAELSTROM_FAULTS);
  return known;
}

function isProgram(command: string): boolean {
  const files = (process.env['PATH'] ?? '').split(path.delimiter).map((folder) => path.resolve(folder, command));
  return files.some((file) => isFile(file) && (fs.statSync(file).mode & 0o111) !== 0);
}

/** Whether an argument is a path. A bare folder name doesn't count, because it may be a subcommand. */
function isPath(word: string): boolean {
  return isFile(word) || (/[./]/.test(word) && fs.existsSync(word));
}

function isFile(word: string): boolean {
  return fs.existsSync(word) && fs.statSync(word).isFile();
}
