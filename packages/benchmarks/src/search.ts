/**
 * `node packages/benchmarks/dist/search.js [--bugs [BUG ...] | --stateright PROGRAM] [--write]`: searches all runs of Raft. `--bugs`
 * looks for its known bugs instead, and `--stateright` compares the speed with Stateright's example `paxos`. `--write`
 * also updates the table in docs/internals/exhaustive-search.md.
 */
import { spawnSync } from 'node:child_process';
import { parseArgs } from 'node:util';
import { explore, type Exploration } from '@barksim/explorer';
import { findScenario } from '@barksim/scenarios';
import { ContractError } from '@barksim/sim-core';
import { publish } from './script.ts';
import { processorSeconds } from './stopwatch.ts';

const PAGE = new URL('../../../docs/internals/exhaustive-search.md', import.meta.url);

/** Bugs that need anything else cannot occur in three nodes that only elect leaders. */
const POSSIBLE_NEEDS = ['loss', 'reordering', 'delay', 'partition', 'one-way-partition', 'crash', 'disk'];
/** Bugs of elections, replication and disks. The others need clients, snapshots or changes of membership. */
const POSSIBLE_IDS = /^[ERF]/;
const MAX_STATES_PER_BUG = 1_000_000;
const TURNS = 3;

const { values: options, positionals: givenBugs } = parseArgs({
  allowPositionals: true,
  options: { write: { type: 'boolean' }, bugs: { type: 'boolean' }, stateright: { type: 'string' } },
});
const raft = findScenario('raft/small')!;

if (options.bugs === true) publish(PAGE, 'bugs', searchBugs().join('\n'));
else if (options.stateright === undefined) publish(PAGE, 'searches', searchRaft().join('\n'));
else publish(PAGE, 'stateright', compareWith(options.stateright).join('\n'));

function searchRaft(): string[] {
  const rows = [false, true].map((symmetry) => {
    const start = processorSeconds();
    const { states, depth, end } = explore(raft, { symmetry });
    return row(symmetry ? 'yes' : 'no', states, depth, end, (processorSeconds() - start).toFixed(1));
  });
  return ['| symmetry | states | longest run | result | seconds |', '|---|---:|---:|---|---:|', ...rows];
}

function searchBugs(): string[] {
  const rows: string[] = [];
  const others: Record<string, string[]> = {};
  const reasons = {
    complete: 'All states hold',
    limit: 'Stopped at a million states',
    refused: 'The search is refused',
  };
  for (const { id, summary, needs } of findScenario('raft/swarm')!.bugs) {
    if (!POSSIBLE_IDS.test(id) || !needs.every((need) => POSSIBLE_NEEDS.includes(need))) continue;
    if (givenBugs.length > 0 && !givenBugs.includes(id)) continue;
    const result = searchBug(id, true) ?? searchBug(id, false);
    const end = result?.end ?? 'refused';
    process.stderr.write(`${id}: ${end}\n`);
    if (end !== 'violation') (others[reasons[end]] ??= []).push(id);
    if (result?.violation === undefined) continue;
    const { path, property } = result.violation;
    rows.push(row(id, summary, path.length, result.report ? property : `${property} (possible)`));
  }
  return [
    '| bug | what is wrong | events | violates |',
    '|---|---|---:|---|',
    ...rows,
    ...Object.entries(others).flatMap(([reason, ids]) => [
      '',
      `${reason}: ${ids.join(', ')}.`.replaceAll(/(.{110}\S*) /g, '$1\n'),
    ]),
  ];
}

/** Returns undefined if the search is refused. A bug can make the nodes depend on their ids or clocks. */
function searchBug(bug: string, symmetry: boolean): Exploration | undefined {
  try {
    return explore(raft, { bug, symmetry, maxStates: MAX_STATES_PER_BUG });
  } catch (error) {
    if (!(error instanceof ContractError)) throw error;
    process.stderr.write(`${bug}: ${error.message}\n`);
    return undefined;
  }
}

function compareWith(stateright: string): string[] {
  const script = `
    import { explore } from '${import.meta.resolve('@barksim/explorer')}';
    import { paxosRegister } from '${import.meta.resolve('./paxos-register.js')}';
    console.log('unique=' + explore(paxosRegister(3)).states);`;
  const turns = Array.from({ length: TURNS }, () => ({
    barksim: timeSearch([process.execPath, '--input-type=module', '-e', script]),
    Stateright: timeSearch([stateright, 'check', '3']),
  }));
  const rows = (['barksim', 'Stateright'] as const).map((name) => {
    const sorted = turns.map((turn) => turn[name]).sort((left, right) => left.seconds - right.seconds);
    const { states, seconds } = sorted[TURNS >> 1]!;
    const times = sorted.map((turn) => turn.seconds.toFixed(1)).join(', ');
    return row(name, states, times, Math.round(states / seconds / 1_000) * 1_000);
  });
  return ['| | states | seconds | states per second, median |', '|---|---:|---:|---:|', ...rows];
}

/** Runs a command on one core, and returns the processor time of its whole process. Needs Linux. */
function timeSearch(command: readonly string[]): { states: number; seconds: number } {
  const timed = 'TIMEFORMAT="%U %S"; time taskset -c 0 "$@"';
  const { status, stdout, stderr } = spawnSync('bash', ['-c', timed, 'bash', ...command], { encoding: 'utf8' });
  if (status !== 0) throw new Error(`${command[0]} failed: ${stderr}`);
  const [user, system] = stderr.trim().split(/\s/).slice(-2);
  return { states: Number([...stdout.matchAll(/unique=(\d+)/g)].at(-1)![1]), seconds: Number(user) + Number(system) };
}

function row(...cells: readonly (string | number)[]): string {
  return `| ${cells.map((cell) => cell.toLocaleString('en-US')).join(' | ')} |`;
}
