/**
 * Scenarios without a file: processes as `barksim up` describes them. The name of such a scenario is its description, so
 * that all commands can run it: `up n1,n2=src/server.ts --faults=crash`. The name has masks in place of credentials.
 */
import fs from 'node:fs';
import path from 'node:path';
import { defineScenario } from '@barksim/authoring';
import { nodeProcess, type NodeProcess } from '@barksim/processes';
import {
  didYouMean,
  FAULT_DEFINITIONS,
  maskVariable,
  RULES,
  type DisabledRule,
  type FaultKind,
  type Scenario,
} from '@barksim/sim-core';
import { parseDuration } from '../input/option-values.ts';
import { UsageError } from '../usage-error.ts';

/** Common faults in production. */
const DEFAULT_FAULTS = ['crash', 'pause', 'partition', 'connection-reset', 'slow-link'];
/** These kinds need versions or a capacity, which processes do not have. */
const UNAVAILABLE = ['restart-as', 'slow-service', 'lost-workers'];
const AVAILABLE = FAULT_DEFINITIONS.map(({ kind }) => kind).filter((kind) => !UNAVAILABLE.includes(kind));

/** The words after `up`: processes, and options such as `--env=PORT=80`. */
export function nameOfUpScenario(words: readonly string[]): string {
  return ['up', ...words.map((word) => word.replaceAll('%', '%25').replaceAll(' ', '%20'))].join(' ');
}

function wordsOf(description: string): string[] {
  const [, ...words] = description.split(' ');
  return words.map((word) => word.replaceAll('%20', ' ').replaceAll('%25', '%'));
}

/** Masks the credentials in `--env`. The result is a description too, in which the masks are the values. */
export function maskUpScenario(description: string): string {
  const maskWord = (word: string): string =>
    word.replace(
      /^--env=([^=]+)=(.*)$/s,
      (_, name: string, value: string) => `--env=${name}=${maskVariable(name, value)}`,
    );
  return nameOfUpScenario(wordsOf(description).map(maskWord));
}

/** Throws UsageError if the description is invalid. */
export function createUpScenario(description: string): Scenario {
  const words = wordsOf(description);
  const valuesOf = (option: string): string[] =>
    words.flatMap((word) => (word.startsWith(`--${option}=`) ? [word.slice(option.length + 3)] : []));
  const [faults] = valuesOf('faults');
  const [until = '10s'] = valuesOf('until');
  return defineScenario({
    name: maskUpScenario(description),
    nodes: readProcesses(
      words.filter((word) => !word.startsWith('--')),
      readEnvironment(valuesOf('env')),
    ),
    faults: faults === undefined ? (DEFAULT_FAULTS as FaultKind[]) : readFaults(faults),
    duration: parseDuration('--until', until),
    disable: valuesOf('disable').map(readRule),
  });
}

function readProcesses(words: readonly string[], env: Readonly<Record<string, string>>): Record<string, NodeProcess> {
  const processes = new Map<string, NodeProcess>();
  for (const word of words) {
    const [, typedNames, file] = /^(?:([^=]*)=)?(.+)$/.exec(word) ?? [];
    if (file === undefined)
      throw new UsageError(`invalid process ${JSON.stringify(word)}: expected NAMES=FILE, such as n1,n2=src/server.ts`);
    if (!fs.existsSync(file) || fs.statSync(file).isDirectory())
      throw new UsageError(`unknown program file ${file}: expected a path relative to ${process.cwd()}`);
    for (const name of (typedNames ?? path.parse(file).name).split(',')) {
      if (!/^[a-z0-9]([a-z0-9.-]*[a-z0-9])?$/i.test(name))
        throw new UsageError(`invalid name ${JSON.stringify(name)} in ${word}: expected a host name such as n1`);
      if (processes.has(name))
        throw new UsageError(`two processes are named ${name}: expected a different name for each`);
      processes.set(name, nodeProcess(path.resolve(file), { env }));
    }
  }
  return Object.fromEntries(processes);
}

function readEnvironment(definitions: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    definitions.map((definition) => {
      const at = definition.indexOf('=');
      if (at < 1) throw new UsageError(`invalid --env ${JSON.stringify(definition)}: expected NAME=VALUE`);
      return [definition.slice(0, at), definition.slice(at + 1)];
    }),
  );
}

function readRule(typed: string): DisabledRule {
  const [rule = ''] = typed.split(':');
  if ((RULES as readonly string[]).includes(rule)) return typed as DisabledRule;
  throw new UsageError(
    `unknown rule ${JSON.stringify(rule)}${didYouMean(rule, RULES) || `: expected one of ${RULES.join(', ')}`}`,
  );
}

function readFaults(typed: string): FaultKind[] {
  if (typed === 'none') return [];
  const kinds = typed.split(',');
  const unknown = kinds.find((kind) => !AVAILABLE.includes(kind));
  if (unknown === undefined) return kinds as FaultKind[];
  const hint = didYouMean(unknown, AVAILABLE) || `: expected none, or some of ${AVAILABLE.join(', ')}`;
  throw new UsageError(`unknown fault ${JSON.stringify(unknown)}${hint}`);
}
