/** The test process: the node that runs a scenario's `setup`, `workload` and `finalCheck`. */
import { AssertionError } from 'node:assert';
import type { PlacedProgram } from '@barksim/authoring/protocols';
import { currentGuest, currentStack, locateCaller, MESSAGE_TYPES, type Guest } from '@barksim/processes';
import { ScenarioError, type Host, type RuntimeProbe } from '@barksim/sim-core';
import { checksOf, hasRetryingSetup } from '../cluster-clients/http-key-value.ts';
import { processNarrator } from '../process/narrator.ts';
import { createServiceProgram, SERVICE, type ServiceOptions } from '../process/service-program.ts';
import { rememberRecordings, type RecallSteps } from '../recorded-requests/recorded-requests.ts';
import type { ScriptedTesterOptions } from '../serial-runs/script-player.ts';
import type { TesterOptions } from '../workload/test-contract.ts';
import type { TestDefinition } from '../workload/test-options.ts';
import { findTestModule, RUNS_AGAIN, TestModule } from './test-module.ts';
import { TestRun } from './test-run.ts';
import { isNetworkError } from './unknown-outcomes.ts';

type DescribeProcess = (
  file: string,
  env: Readonly<Record<string, string>>,
) => (...args: Parameters<PlacedProgram['createProgram']>) => ServiceOptions;

const HIDDEN_REMEDY =
  "Use only files that git doesn't ignore, or add this one to a process's `visibleFiles` and create it in CI too";

export function createTester(definition: TestDefinition, describeProcess: DescribeProcess): PlacedProgram {
  const createOptions = describeProcess(findTestModule(definition), definition.env);
  const recall = rememberRecordings();
  return {
    nodeKind: SERVICE,
    messageTypes: MESSAGE_TYPES,
    checks: checksOf(definition.functions),
    // Leave this node's state out of reports, because it only holds the test's progress.
    narrator: { ...processNarrator, node: () => '' },
    createProgram(group, cluster, rules) {
      const options = createOptions(group, cluster, rules);
      const start = (host: Host, plan: ScriptedTesterOptions) => {
        const { counts } = plan.script ?? {};
        if (counts !== undefined) (host.probe as RuntimeProbe).count({ serialRuns: counts });
        return createServiceProgram(group, optionsOfLife(options, definition, recall, plan)).start(host as never, null);
      };
      return { ...createServiceProgram(group, options), start };
    },
  };
}

/** Returns options that make the process load the scenario's module and then start the test. */
function optionsOfLife(
  options: ServiceOptions,
  definition: TestDefinition,
  recall: RecallSteps,
  plan: TesterOptions,
): ServiceOptions {
  // Throwing inside `use` ends the run, so the user's code can't catch this error.
  const refuse = (problem: string): never =>
    currentGuest().use(() => {
      throw new ScenarioError(problem, locateCaller(currentStack()) ?? definition.locate());
    });
  const module = new TestModule(definition, recall, refuse);
  // Without the delay, a fault at the first boot can also hit whatever a store creates on its first request.
  const startDelayMicros = hasRetryingSetup(definition.functions) ? 0 : (plan.startDelayMicros ?? 0);
  const unknown = new Set<unknown>();
  let run: TestRun | undefined;
  // Once the test is running, it reports its own errors.
  const onFailure = ({ uncaught, exitCode, project }: Guest): void => {
    if (run !== undefined) return;
    const end = uncaught?.description ?? `exit code ${exitCode}`;
    const hidden = project.refusedFiles.join(', ');
    const advice =
      hidden === ''
        ? '. Its top-level code should have no side effects'
        : `. It can't see ${hidden} (not in git). ${HIDDEN_REMEDY}`;
    throw new ScenarioError(`${RUNS_AGAIN}, but fails there with ${end}${advice}`, definition.locate());
  };
  return {
    ...options,
    guest: {
      ...options.guest,
      substitute: module.substitute,
      waitFor: plan.servers,
      startDelayMicros,
    },
    rules: { ...options.rules, isEssential: true, onFailure },
    listen: (guest) => ({
      onAttemptFailed(error) {
        // A failed assertion always fails the test, even inside `attempt`.
        if (!(error instanceof AssertionError)) unknown.add(error);
      },
      onFetchSent: (...sent) => run?.pendingFetches.add(...sent),
      onFetchError(error) {
        if (isNetworkError(error)) unknown.add(error);
      },
      onLoaded() {
        if (guest.options.child !== undefined) return;
        warnOfHiddenFiles(guest);
        run = new TestRun(guest, plan, unknown, refuse);
        void run.run(module.findFunctions());
      },
    }),
  };
}

/**
 * Warns if the scenario file tried to read files that aren't in git, which barksim hides during a run. This isn't an
 * error, because the read may come from a library that can do without the file.
 */
function warnOfHiddenFiles({ project, probe }: Guest): void {
  for (const file of project.refusedFiles)
    probe.report({
      rule: 'process/no-refused-call',
      subject: `the scenario file reads ${file}, which is not in git`,
      expected: 'a scenario is the same in every checkout',
      seen:
        'barksim blocks this read during a run, but not when it first loads the scenario to get its options. ' +
        `A fresh checkout lacks the file, so the options may differ there. ${HIDDEN_REMEDY}`,
      isWarning: true,
    });
}
