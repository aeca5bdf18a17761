/** Creates a scenario from program files, each running as a process on its own host. */
import fs from 'node:fs';
import path from 'node:path';
import { defineScenario } from '@barksim/authoring';
import { unknownName, UsageError } from '@barksim/project';
import { nodeProcess, stub, type NodeProcess } from '@barksim/services';
import { SERVICE_RULES } from '@barksim/services/internal';
import { RULES, SECOND, type DisabledRule, type Scenario } from '@barksim/sim-core';
import { configuredByOf, PROGRAMS_PREFIX, splitVariable, type Programs } from './programs.ts';

const DEFAULT_DURATION = 10 * SECOND;

/** Throws UsageError if a file is missing or a name is invalid. */
export async function createProgramsScenario(programs: Programs): Promise<Scenario> {
  return Object.assign(await createScenario(programs), { configuredBy: configuredByOf(programs) });
}

async function createScenario(programs: Programs): Promise<Scenario> {
  if (programs.maelstrom !== undefined)
    return (await import('./maelstrom-program.ts')).createMaelstromScenario(programs.maelstrom, programs);
  if (programs.lab !== undefined) return (await import('./lab-program.ts')).createLabScenario(programs.lab, programs);
  const { files, env = [], faults, duration, disable = [], stub: stubs = [] } = programs;
  const nodes = readProcesses(files, Object.fromEntries(env.map(splitVariable)));
  for (const host of stubs) {
    if (!Object.hasOwn(nodes, host)) throw unknownName('--stub host', host, Object.keys(nodes));
    nodes[host] = stub(nodes[host]!);
  }
  return defineScenario({
    name: PROGRAMS_PREFIX + Object.keys(nodes).join('-'),
    nodes,
    ...(faults && { faults }),
    duration: duration ?? DEFAULT_DURATION,
    rules: { disable: disable.map(readRule) },
  });
}

function readProcesses(words: readonly string[], env: Readonly<Record<string, string>>): Record<string, NodeProcess> {
  const processes = new Map<string, NodeProcess>();
  for (const word of words) {
    const [, typedNames, file] = /^(?:([^=]*)=)?(.+)$/.exec(word) ?? [];
    if (file === undefined)
      throw new UsageError(`invalid process ${JSON.stringify(word)}: expected NAMES=FILE, such as n1,n2=src/server.ts`);
    if (!fs.existsSync(file)) throw new UsageError(`unknown program file ${file}: no such file in ${process.cwd()}`);
    if (fs.statSync(file).isDirectory())
      throw new UsageError(`${file} is a folder: expected a program file, or --lab PART if it's a 6.5840 checkout`);
    for (const name of (typedNames ?? path.parse(file).name).split(',')) {
      if (!/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/i.test(name))
        throw new UsageError(`invalid name ${JSON.stringify(name)} in ${word}: expected a host name such as n1`);
      if (processes.has(name)) throw new UsageError(`two processes are named ${name}: give each a unique name`);
      processes.set(name, nodeProcess(path.resolve(file), { env }));
    }
  }
  return Object.fromEntries(processes);
}

function readRule(typed: string): DisabledRule {
  const [rule = ''] = typed.split(':');
  const known: readonly string[] = [...SERVICE_RULES, ...RULES];
  if (known.includes(rule)) return typed as DisabledRule;
  throw unknownName('rule', rule, known);
}
