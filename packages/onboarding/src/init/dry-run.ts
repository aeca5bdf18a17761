/** Runs a scenario file once without faults and reports what the service did. */
import { describeError, findRunGaps, runPrepared } from '@barksim/fuzzer';
import { isUsageError, loadScenarioFile } from '@barksim/project';
import {
  callFromEventLoop,
  NO_FAULTS,
  runSeed,
  ScenarioError,
  type Gap,
  type RunReport,
  type Scenario,
  type TraceLine,
} from '@barksim/sim-core';
import { hasWritten } from '@barksim/services/internal';
import type { Address } from './find-servers.ts';

export interface Connection extends Address {
  /** The packages on the call stack when the connection was opened, innermost first. */
  readonly packages: readonly string[];
}

/** A database login that the service attempted. */
export interface Login extends Address {
  readonly user?: string;
  readonly database?: string;
}

/** Everything that `templates/observer.cjs` reported during a dry run. */
class Observations {
  /** Environment variables that were missing or empty when the service read them. */
  readonly unset: string[] = [];
  readonly connections: Connection[] = [];
  readonly logins: Login[] = [];
  /** PostgreSQL servers that the service asked for TLS. */
  readonly tlsRequests: Address[] = [];
  /** Servers on which the service created tables after it started listening. */
  readonly lateTables: Address[] = [];
  /** Files that the service tried to read but didn't find. */
  readonly missingFiles: string[] = [];
  /** The `code` of each error that was uncaught or logged to the console. */
  readonly errorCodes: string[] = [];
  readonly ports: number[] = [];
  /** Routes found in Express, Fastify or a file-based router, such as `GET /orders/:id`. */
  readonly routes: string[] = [];
  /** Routes that the dry run probed with a request. */
  readonly requests: string[] = [];
  readonly responses: { readonly route: string; readonly port: number; readonly status: number }[] = [];
}

export interface DryRun extends Observations {
  readonly hasBooted: boolean;
  /** The lines that the service printed, followed by the reason the run failed, if it did. */
  readonly output: readonly string[];
  /** Advice that is only useful if the service fails, such as that its `.env` file is hidden. */
  readonly hints?: readonly string[];
  /** Undefined if the scenario cannot run, for example because its migration fails. */
  readonly report: RunReport | undefined;
  /** Whether a usage error prevented the scenario from running. */
  readonly isInvalid?: boolean;
  /** The parts of the scenario that the workload left untested. */
  readonly gaps: readonly Gap[];
  /** Whether no write succeeded even though the `writes/succeed` rule is enabled. */
  readonly lacksWrites: boolean;
}

const OBSERVED = 'observed ';
const RUN_LIMIT_MILLIS = 300_000;

export async function tryFile(base: string, file: string): Promise<DryRun> {
  const output: string[] = [];
  const hints = new Set<string>();
  const trace = ({ kind, type, node, data, fact }: TraceLine): void => {
    // The to-do list already names these files.
    if (fact?.type === 'hidden-file') return;
    if (fact?.type === 'hint' && node === 'service') hints.add(String(data));
    if (kind === 'note' && type !== 'detail' && node === 'service') output.push(String(data));
  };
  try {
    const scenario = (await loadScenarioFile(file, base)).scenarios[0]!;
    const report = await withinLimit(scenario, () => runSeed(scenario, NO_FAULTS, { trace }));
    const observed = observationsIn(report.coverage);
    const hasWorkload = report.plan.workload !== undefined;
    const ports = (report.processes['service']?.ports ?? []).map((port) => Number(port.split(':').at(-1)));
    const hasRunSteps = Object.keys(report.tested.steps ?? {}).length > 0;
    const hasBooted = observed.ports.length > 0 || (ports.length > 0 && report.verdict !== 'violation') || hasRunSteps;
    const gaps = hasWorkload && report.verdict !== 'violation' ? await findGaps(scenario, report) : [];
    output.push(...report.violations.map(({ seen }) => seen).filter((seen) => !output.includes(seen)));
    const lacksWrites = !hasWritten(report) && !scenario.disabledRules?.includes('writes/succeed');
    const printed = { output, hints: [...hints].filter((hint) => !output.some((line) => line.includes(hint))) };
    return { ...observed, ports: [...observed.ports, ...ports], hasBooted, ...printed, report, gaps, lacksWrites };
  } catch (error) {
    output.push(error instanceof ScenarioError ? error.message : describeError(error));
    const failed = { hasBooted: false, report: undefined, gaps: [], lacksWrites: true };
    return { ...observationsIn({}), ...failed, output, isInvalid: isUsageError(error) };
  }
}

/** Returns the coverage gaps caused by recorded requests that never succeed when replayed. */
export function listUnreplayed({ gaps, report }: DryRun): Gap[] {
  return gaps.filter(({ rule, subject }) => rule === 'steps/succeed' && report!.tested.steps?.[subject!]?.unreplayed);
}

/** Whether more than half of the steps are recorded routes that never succeed, which suggests a common cause. */
export function failsMostly(dryRun: DryRun): boolean {
  return 2 * listUnreplayed(dryRun).length > Object.keys(dryRun.report?.tested.steps ?? {}).length;
}

export function hasServerErrors({ responses, report }: DryRun): boolean {
  const stepResponses = Object.values(report?.tested.steps ?? {}).flatMap((step) =>
    Object.values(step.responses ?? {}),
  );
  const statuses = [...responses.map(({ status }) => status), ...stepResponses.flatMap(Object.keys).map(Number)];
  return statuses.some((status) => status >= 500);
}

/** Returns the coverage gaps for steps whose most common response status is 429. */
export function listRateLimited({ gaps, report }: DryRun): Gap[] {
  return gaps.filter(({ subject = '' }) =>
    Object.values(report?.tested.steps?.[subject]?.responses ?? {}).some(
      (counts) => counts['429'] === Math.max(...Object.values(counts)),
    ),
  );
}

export function lacksModule({ hasBooted, errorCodes }: DryRun): boolean {
  return !hasBooted && errorCodes.some((code) => code === 'MODULE_NOT_FOUND' || code === 'ERR_MODULE_NOT_FOUND');
}

async function withinLimit<Result>(scenario: Scenario, work: () => Result): Promise<Result> {
  const first = { scenario, seed: NO_FAULTS, options: {} };
  const ended = await callFromEventLoop(() => runPrepared(first, work, RUN_LIMIT_MILLIS));
  if (ended.end === 'done') return ended.result;
  throw new Error('the dry run did not finish');
}

function findGaps(scenario: Scenario, report: RunReport): Promise<Gap[]> {
  return callFromEventLoop(() => findRunGaps(scenario, report, (more) => runSeed(scenario, NO_FAULTS, more)));
}

function observationsIn(coverage: object): Readonly<Observations> {
  const found = new Observations();
  for (const name of Object.keys(coverage).filter((each) => each.startsWith(OBSERVED))) {
    const [kind, value] = JSON.parse(name.slice(OBSERVED.length)) as [keyof Observations, never];
    found[kind].push(value);
  }
  return found;
}
