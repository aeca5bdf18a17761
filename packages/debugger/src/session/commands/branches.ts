/** Commands that change one thing in the run and show what would have happened. */
import fs from 'node:fs';
import path from 'node:path';
import { checkName, formatFailure, parseMicros, type Fault, type Plan, type Timeline } from '@barksim/sim-core';
import { failureIn, runBranch } from '../../branches/run-branch.ts';
import { faultKindOf, type BranchChange } from '../../branches/change.ts';
import { inColumns } from '../../rendering/columns.ts';
import { describeEvent } from '../../rendering/trace-lines.ts';
import { CommandError, type Command, type CommandContext } from '../command.ts';
import { parseNode } from './inspection.ts';

const ACTIONS = ['drop', 'delay', 'duplicate', 'fire', 'crash', 'without', 'reseed'] as const;

const branch: Command = {
  usage: 'branch <change>',
  maxWords: 2,
  summary: 'rerun with one change to see what would have happened',
  details: [
    "drop               drop the current event's message, or cancel its timer",
    'delay 200ms        delay the message or timer',
    'duplicate          deliver the message twice',
    'fire               fire the timer as soon as it is set',
    'crash n2           crash the node after the current event, for one second',
    'without partition  remove the most recent fault of this kind, or the next one if none has started',
    'without drop       deliver all messages that the story lists under "Fault (drop)"',
    'reseed             use different random numbers after the current event',
  ],
  examples: ['branch drop', 'branch delay 200ms', 'branch crash n2'],
  run(context, words) {
    const change = parseChange(context, words);
    const name = nameBranch(context, change);
    context.branches.set(name, runBranch(context.cursor.timeline, change));
    return [describeBranch(context, name)];
  },
  complete({ cursor }, words) {
    if (words.length === 1) return ACTIONS;
    if (words[0] === 'crash') return cursor.vocabulary.nodes;
    return words[0] === 'without' ? faultKindsIn(cursor.timeline.plan) : [];
  },
};

function parseChange(context: CommandContext, [action, detail]: readonly string[]): BranchChange {
  const { cursor } = context;
  const event = cursor.position;
  if (action === undefined) throw new CommandError(`missing change: expected one of ${ACTIONS.join(', ')}`);
  checkName(action, ACTIONS, `change '${action}'`);
  if (action === 'delay') return { action, event, delayMicros: parseDelay(detail) };
  if (action === 'crash') return { action, event, node: parseNode(context, detail).id };
  if (action === 'without') return { action, fault: findFault(context, detail) };
  if (action === 'reseed') return { action, event, seed: detail ?? 'other' };
  if (detail !== undefined) throw new CommandError(`unexpected word '${detail}' after ${action}`);
  return { action: action as 'drop' | 'duplicate' | 'fire', event };
}

function parseDelay(word = ''): number {
  const micros = parseMicros(word);
  if (Number.isNaN(micros)) throw new CommandError(`invalid delay '${word}': expected a time such as 200ms or 1.5s`);
  return micros;
}

function faultKindsIn({ faults, interventions = [] }: Plan): string[] {
  return [...new Set([...faults.map(({ kind }) => kind), ...interventions.flatMap((each) => faultKindOf(each) ?? [])])];
}

/**
 * Returns the plan index of the most recently started fault of this kind, or of the first one if none has started yet.
 * Returns the kind itself for faults that target individual messages or timers, such as `drop`.
 */
function findFault({ cursor }: CommandContext, kind: string | undefined): number | string {
  const { faults } = cursor.timeline.plan;
  const now = cursor.world.nowMicros;
  const isWanted = (fault: Fault): boolean => fault.kind === kind;
  const started = faults.findLastIndex((fault) => isWanted(fault) && fault.at <= now);
  const found = started >= 0 ? started : faults.findIndex(isWanted);
  if (found >= 0) return found;
  const kinds = faultKindsIn(cursor.timeline.plan);
  if (kind !== undefined && kinds.includes(kind)) return kind;
  if (kinds.length === 0) throw new CommandError('this run has no faults');
  const problem = kind === undefined ? 'missing fault kind' : `no ${kind} in this run`;
  throw new CommandError(`${problem}: expected one of ${kinds.join(', ')}`);
}

/** Names a branch after its change, such as `drop-357`. */
function nameBranch({ cursor }: CommandContext, change: BranchChange): string {
  if (change.action === 'crash') return `crash-${cursor.vocabulary.nodes[change.node]}-${change.event}`;
  if (change.action !== 'without') return `${change.action}-${change.event}`;
  if (typeof change.fault === 'string') return `without-${change.fault}`;
  return `without-${cursor.timeline.plan.faults[change.fault]!.kind}-${change.fault}`;
}

function listBranches(context: CommandContext): string[] {
  return [...context.branches.keys()];
}

function describeBranch({ branches, style }: CommandContext, name: string): string {
  return `${style.palette.strong(name)}  ${branches.get(name)!.sentence}`;
}

const branches: Command = {
  usage: 'branches',
  summary: 'list all branches',
  run(context) {
    const names = listBranches(context);
    return names.length === 0
      ? ['No branches yet (type `help branch`).']
      : names.map((name) => describeBranch(context, name));
  },
};

const compare: Command = {
  usage: 'compare <branch> [branch]',
  summary: 'show the first event that differs between a branch and the current run, or between two branches',
  examples: ['compare drop-357', 'compare drop-357 delay-357'],
  run(context, [left, right]) {
    const first = findBranch(context, left);
    const second = right === undefined ? context.cursor.timeline : findBranch(context, right);
    const index = first.firstDifference(second);
    if (index === undefined) return ['All events are the same.'];
    const rowOf = (name: string, run: Timeline): string[] => [
      name,
      index > run.totalEvents ? 'has ended' : describeEvent(run.eventAt(index).header, context.style),
    ];
    return inColumns([rowOf(left!, first), rowOf(right ?? 'run', second)], '');
  },
  complete: listBranches,
};

function findBranch(context: CommandContext, name: string | undefined): Timeline {
  const found = name === undefined ? undefined : context.branches.get(name);
  if (found !== undefined) return found.timeline;
  if (context.branches.size === 0) throw new CommandError('no branches yet; type `help branch`');
  const problem = name === undefined ? 'missing branch' : `unknown branch '${name}'`;
  throw new CommandError(`${problem}: expected one of ${listBranches(context).join(', ')}`);
}

const save: Command = {
  usage: 'save <branch> <file>',
  summary: 'save a failing branch as a failure file',
  examples: ['save drop-357 drop-357.json'],
  run(context, [name, file]) {
    const failure = failureIn(findBranch(context, name));
    if (file === undefined) throw new CommandError(`missing file; usage: ${save.usage}`);
    if (failure === undefined) throw new CommandError(`${name} has no violation: only failures can be saved`);
    if (fs.existsSync(file)) throw new CommandError(`${file} already exists: choose a different file name`);
    try {
      fs.mkdirSync(path.dirname(file), { recursive: true });
      fs.writeFileSync(file, formatFailure(failure), { flag: 'wx' });
    } catch (error) {
      throw new CommandError(`cannot write ${file}: ${(error as Error).message}`);
    }
    return [`Wrote ${file}.`];
  },
  complete: listBranches,
};

export const BRANCHES: readonly Command[] = [branch, branches, compare, save];
