/** `barksim run`: runs a scenario or program files with one seed. */
import { performance } from 'node:perf_hooks';
import type { InferredOptionTypes } from 'yargs';
import { describeFailure, storyInLines, withStory } from '@barksim/debugger';
import {
  examineFailure,
  findDivergence,
  findRunGaps,
  firstRunOf,
  runSeedWithin,
  SEED_LIMIT_MILLIS,
  type Divergence,
  type SeedOptions,
} from '@barksim/fuzzer';
import { asHarnessError } from '@barksim/project';
import { callFromEventLoop, runSeed, type Failure, type Gap, type RunReport, type Verdict } from '@barksim/sim-core';
import { bugOf } from '../project/catalog.ts';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { asSeed } from '../input/option-values.ts';
import { checkCodeCoverage, describeCodeCoverage, saveCodeCoverage } from '../output/code-coverage.ts';
import { replayLine, runLine } from '../output/command-lines.ts';
import { describeDivergence } from '../output/divergence-text.ts';
import { describeLastEvents } from '../output/last-events.ts';
import { Narration, tracingFor } from '../output/narration.ts';
import { checkOutDirectory, saveFailure } from '../output/out-directory.ts';
import { withRunProgress } from '../output/progress.ts';
import { describeOtherViolations, describeRun } from '../output/run-text.ts';
import { print, printError, printJson } from '../output/terminal.ts';
import { describeRefusals } from '../output/tested-text.ts';
import { TraceFile } from '../output/trace-file.ts';
import { describeUnexpected, unexpectedProperties } from '../output/unexpected-text.ts';
import { defineCommand } from '../cli/command.ts';
import { runLimited, type LimitedRun } from '../cli/limited-run.ts';
import { openScenario, PROGRAM_OPTIONS, SCENARIO_ARGUMENT, type OpenScenario } from '../cli/named-scenario.ts';
import {
  COVERAGE_OPTION,
  DETAILS_OPTION,
  EVENTS_OPTION,
  JSON_OPTION,
  NOTES_OPTION,
  OUT_OPTION,
  RUN_OPTIONS,
  SEED_TIME_OPTION,
  seedOptions,
  TRACE_OPTION,
} from '../cli/shared-options.ts';

const OPTIONS = {
  seed: { coerce: asSeed, default: '0', describe: 'Any string or number. Use no-faults to turn off random faults' },
  ...RUN_OPTIONS,
  'seed-time': SEED_TIME_OPTION,
  trace: TRACE_OPTION,
  notes: { ...NOTES_OPTION, defaultDescription: 'on for program files' },
  events: EVENTS_OPTION,
  details: DETAILS_OPTION,
  coverage: COVERAGE_OPTION,
  out: OUT_OPTION,
  json: JSON_OPTION,
  ...PROGRAM_OPTIONS,
} as const;

export const runCommand = defineCommand({
  positionals: SCENARIO_ARGUMENT,
  options: OPTIONS,
  examples: [
    ['$0 run raft/swarm --seed 8812', 'Run a seed'],
    ['$0 run raft/figure-8 --bug R1', 'See how a known bug fails'],
    ['$0 run src/server.ts test/client.ts', 'Run two programs on hosts named server and client, and show their output'],
  ],
  async execute(context, args) {
    const opened = await openScenario(context, args.scenario, args);
    const options = seedOptions(opened.scenario, args);
    // Don't check the default directory. If it's read-only, a violation is reported without a failure file.
    if (args.out !== undefined) checkOutDirectory(args.out);
    if (args.coverage === true) checkCodeCoverage('--coverage', opened.scenario);
    const trace = args.trace === undefined ? undefined : new TraceFile(args.trace);
    return run({ ...opened, args, seed: args.seed, options, limitMillis: args['seed-time'], trace });
  },
});

interface RunPlan extends LimitedRun, OpenScenario {
  readonly args: InferredOptionTypes<typeof OPTIONS>;
  readonly options: SeedOptions;
}

interface RunOutcome {
  readonly report: RunReport;
  readonly wallMillis: number;
  readonly gaps: readonly Gap[];
  /** The violation and the events before it. */
  readonly failure: Failure | undefined;
  /** The failure file, if it could be written. */
  readonly file: string | undefined;
  /** How a second run of the same seed differed, if it did. */
  readonly divergence: Divergence | undefined;
}

async function run(plan: RunPlan): Promise<ExitStatus> {
  const { terminal, scenario, seed, options, args } = plan;
  const { json: isJson, coverage: codeCoverage = false, details = false, notes = plan.isPrograms } = args;
  const startedAt = performance.now();
  const narration = notes && !isJson ? new Narration() : undefined;
  const work = (): RunReport =>
    runSeed(scenario, seed, { ...options, codeCoverage, ...tracingFor({ trace: plan.trace, narration }) });
  const report = await withRunProgress(terminal, 'running', () => runLimited(plan, work))
    .then((ended) => {
      narration?.addTurningPoints(plan);
      return ended;
    })
    .catch(
      asHarnessError(`cannot run ${scenario.name}, seed ${seed}`, {
        ...identity(plan),
        verdict: 'error',
        violations: [],
      }),
    )
    .finally(() => narration?.print(terminal, plan));
  const wallMillis = Math.round(performance.now() - startedAt);
  const outcome = await withRunProgress(terminal, 'running again', () =>
    callFromEventLoop(() => examine(plan, report, wallMillis)),
  ).catch(asHarnessError(`cannot examine ${scenario.name}, seed ${seed}`, identity(plan)));
  const saved = report.codeCoverage && saveCodeCoverage(scenario.name, report.codeCoverage);
  if (isJson) printJson(terminal, { ...asJson(plan, outcome), codeCoverage: saved });
  else await printOutcome(plan, outcome);
  if (!isJson && saved !== undefined) print(terminal, `\n${describeCodeCoverage(terminal, saved, details)}`);
  if (outcome.divergence !== undefined) {
    printError(terminal, describeDivergence(terminal, outcome.divergence));
    if (options.strict !== true) {
      const strictLine = runLine(terminal, scenario.name, seed, { ...options, strict: true });
      printError(terminal, `For details, run: ${strictLine}`);
    }
    return EXIT.harness;
  }
  const status = EXIT[verdictOfRun(outcome)];
  return plan.trace?.report(terminal, status) ?? status;
}

/** Reruns the seed after a failure or with `--strict`, to check that it's deterministic. Saves any failure. */
function examine(plan: RunPlan, report: RunReport, wallMillis: number): RunOutcome {
  const { terminal, scenario, seed, options } = plan;
  if (report.verdict !== 'violation') {
    const gaps = gapsOf(plan, report);
    const isMismatch = options.strict === true && runSeed(scenario, seed, options).fingerprint !== report.fingerprint;
    const divergence = isMismatch ? findDivergence(scenario, seed, options) : undefined;
    return { report, wallMillis, gaps, failure: undefined, file: undefined, divergence };
  }
  const first = firstRunOf(scenario, report, options, report.violations[0]!);
  const { failure: found, divergence } = examineFailure(scenario, seed, options, first);
  const failure = found && withStory(scenario, found);
  const file = failure && saveFailure(terminal, plan.args.out ?? plan.failures, failure);
  return { report, wallMillis, gaps: [], failure, file, divergence };
}

function gapsOf({ scenario, seed, options, limitMillis = SEED_LIMIT_MILLIS }: RunPlan, report: RunReport): Gap[] {
  const run = runSeedWithin(limitMillis);
  return findRunGaps(scenario, report, (more) => runSeed(scenario, seed, { ...options, ...more }), run);
}

function verdictOfRun({ report, gaps }: RunOutcome): Verdict {
  return gaps.length > 0 ? 'inconclusive' : report.verdict;
}

async function printOutcome({ terminal, scenario, seed, options, args }: RunPlan, outcome: RunOutcome): Promise<void> {
  const { report, failure, file } = outcome;
  if (report.verdict !== 'violation') print(terminal, describeRun(terminal, outcome, args.details === true));
  if (failure === undefined) return;
  const reproduce = file === undefined ? runLine(terminal, scenario.name, seed, options) : replayLine(terminal, file);
  const appendix = await describeLastEvents(terminal, scenario, failure, args.events);
  print(terminal, describeFailure(failure, reproduce, { ...terminal, appendix, showsDetails: args.details === true }));
  for (const text of describeOtherViolations(terminal, report.violations.slice(1))) print(terminal, `\n${text}`);
  for (const text of describeRefusals(report.coverage)) print(terminal, `\n${text}`);
  const unexpected = describeUnexpected(terminal, bugOf(scenario, options.bug), report.violations);
  if (unexpected !== '') print(terminal, unexpected);
}

function asJson(plan: RunPlan, outcome: RunOutcome): object {
  const { report, wallMillis, gaps, failure, file, divergence } = outcome;
  const { violations, inconclusive, events, simulatedMicros, fingerprint, strict, coverage } = report;
  return {
    ...identity(plan),
    verdict: divergence === undefined ? verdictOfRun(outcome) : 'nondeterministic',
    violations,
    remarks: report.remarks,
    inconclusive,
    events,
    simulatedMicros,
    fingerprint,
    strict,
    tested: report.tested,
    gaps,
    coverage,
    wallMillis,
    story: failure?.story === undefined ? null : storyInLines(failure.story),
    file: file ?? null,
    unexpectedProperties: unexpectedProperties(bugOf(plan.scenario, plan.options.bug), violations),
    ...(divergence === undefined ? {} : { divergence }),
  };
}

function identity({ scenario, seed, options }: RunPlan): { scenario: string; seed: string; bug: string | null } {
  return { scenario: scenario.name, seed, bug: options.bug ?? null };
}
