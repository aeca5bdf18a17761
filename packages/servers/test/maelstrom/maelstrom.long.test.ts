/** Tests Maelstrom workloads and services, using `node.py` as the program. */
import { beforeEach, expect, it } from 'vitest';
import { withStory } from '@barksim/debugger';
import { failureOf, runSeed, SECOND, type RunReport, type Scenario } from '@barksim/sim-core';
import { searchSeeds } from '../../../../testing/test-kit.ts';
import {
  MAELSTROM_WORKLOADS,
  maelstromScenario,
  type MaelstromOptions,
} from '../../src/maelstrom/maelstrom-scenario.ts';
import { needPython, pythonProgram } from '../python-program.ts';

beforeEach(needPython);

function scenarioOf(workload: string, mistake = 'none', faults?: MaelstromOptions['faults']): Scenario {
  const program = pythonProgram(new URL('node.py', import.meta.url), workload, mistake);
  return maelstromScenario({ name: 'maelstrom', workload, program, nodeCount: 2, faults, loadMicros: 4 * SECOND });
}

const run = (...options: Parameters<typeof scenarioOf>): RunReport => runSeed(scenarioOf(...options), '1');

const findViolation = (scenario: Scenario): Promise<RunReport> =>
  searchSeeds(
    (seed) => runSeed(scenario, seed),
    ({ verdict }) => verdict === 'violation',
  );

it.each(MAELSTROM_WORKLOADS)('passes a correct %s solution, and runs all checks', (workload) => {
  const { verdict, violations, tested } = run(workload);
  expect({ verdict, violations }).toEqual({ verdict: 'pass', violations: [] });
  expect(Object.values(tested.checks)).not.toContain(0);
});

it.each([
  ['echo', 'wrong-echo', /^echo succeeds with echo_ok: n\d replies to echo/],
  ['echo', 'drops', /^each request succeeds/],
  ['echo', 'crashes', /^maelstrom\/no-crash: .*KeyError/s],
  ['echo', 'logs-to-stdout', /^maelstrom\/protocol: n0 prints "starts"/],
  ['echo', 'no-flush', /flush each line/],
  ['lin-kv', 'no-flush', /n0 has not replied to init/],
  ['unique-ids', 'local-ids', /^results are unique/],
  ['broadcast', 'no-retry', /n\d is missing message/],
  ['g-counter', 'stale-sum', /but the sum is/],
  ['g-counter', 'lww', /but the sum is/],
  ['lin-kv', 'cached-reads', /^linearizable/],
])('finds the bug in %s: %s', async (workload, mistake, pattern) => {
  const scenario = scenarioOf(workload, mistake, workload === 'echo' ? [] : undefined);
  const [violation] = (await findViolation(scenario)).violations;
  expect(`${violation?.property}: ${violation?.seen}`).toMatch(pattern);
});

it.each([
  ['no-retry', 'partition', /a partition separates.*sends broadcast .*lost/s],
  ['none', 'kill', /is killed.*: starts/s],
] as const)('follows only the lost value in a story, with the bug %s and a %s', async (mistake, fault, cause) => {
  const scenario = scenarioOf('broadcast', mistake, [fault]);
  const { story, violation } = withStory(scenario, failureOf(scenario, await findViolation(scenario))!);
  const text = story!.lines.map((line) => line.text).join('\n');
  expect(text).toMatch(cause);
  expect(new Set(text.match(/(?<="message":)\d+/g))).toEqual(new Set(violation.seen.match(/\d{4,}/g)));
});

it('notices a type of request that never succeeds', () => {
  expect(run('lin-kv', 'no-cas').tested.checks).toMatchObject({ 'cas succeeds with cas_ok': 0 });
});

it('reinitializes a node after a restart, and stays deterministic', () => {
  const { violations, fingerprint, coverage } = run('lin-kv', 'none', ['crash']);
  expect([violations, coverage['fault/crash']]).toEqual([[], expect.any(Number)]);
  expect(run('lin-kv', 'none', ['crash']).fingerprint).toBe(fingerprint);
});
