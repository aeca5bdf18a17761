/**
 * Reruns workload steps after the final check if a failed request left a resource open. A pool or singleton will reuse
 * or close the resource, whereas code that leaked it will open another. `rules/left-by-failures.ts` evaluates the
 * result.
 */
import { asHarness, type Guest } from '@barksim/processes';
import { SECOND, type Micros } from '@barksim/sim-core';
import { findLeftover, judgeLeftover, type Leftover, type LeftoverVerdict } from '../rules/left-by-failures.ts';
import { WARNING_MICROS } from '../rules/suspicion.ts';
import { listMachines } from '../serial-runs/snapshots/read-snapshot.ts';
import { IDLE } from '../watch/resources.ts';
import { watchedOf, type WatchedProcess } from '../watch/watched-process.ts';
import { sleep } from '../watch/waiting.ts';

/**
 * How often to recheck a possible leak. Even the first wait lasts past the run's planned end, so the recheck only
 * happens if the run is extended because of a suspected leak.
 */
const LOOK_MICROS: Micros = 5 * SECOND;
/** The pg, Sequelize and Knex pools close an idle connection within this time. */
const SHRINK_MICROS: Micros = 35 * SECOND;

export interface ProbeHost {
  /** The names of the steps that have run. */
  readonly steps: readonly string[];
  /** Reruns a step and ignores its outcome. */
  runAgain(step: string): Promise<unknown>;
  /** Sets whether steps are still being rerun to look for a leak. The run doesn't end while they are. */
  setProbing(isProbing: boolean): void;
}

interface Question {
  readonly watched: WatchedProcess;
  readonly leftover: Leftover;
  readonly usedMicros: Micros;
}

export async function probeLeaks(tester: Guest, host: ProbeHost): Promise<void> {
  const questions = asHarness(tester, () => listQuestions(tester));
  const findOpen = (verdicts: readonly LeftoverVerdict[] = ['suspect', 'kept']): Question[] =>
    asHarness(tester, () => questions.filter((each) => isOpen(each, verdicts)));
  const waitWhile = async (mayChange: (question: Question) => boolean, limitMicros: Micros): Promise<void> => {
    for (let waited = 0; waited < limitMicros && findOpen().some(mayChange); waited += LOOK_MICROS)
      await sleep(tester, LOOK_MICROS);
  };
  const runSteps = async (): Promise<void> => {
    for (const step of host.steps) {
      if (findOpen().length === 0) return;
      await host.runAgain(step);
      // Pause, so that any resource closed in the meantime can be attributed to this step.
      await sleep(tester, IDLE);
    }
  };

  if (host.steps.length === 0 || findOpen().length === 0) return;
  host.setProbing(true);
  await sleep(tester, LOOK_MICROS);
  await waitWhile(mayShrink, SHRINK_MICROS);
  await runSteps();
  if (findOpen(['suspect']).length > 0) {
    // The failed request may still have been using the resource, so wait until all common timeouts have expired.
    await waitWhile(() => true, WARNING_MICROS);
    await runSteps();
    await waitWhile(mayShrink, WARNING_MICROS);
  }
  host.setProbing(false);
}

/** Whether a resource from a failed request is still open and unused, and has one of these verdicts. */
function isOpen({ watched, leftover, usedMicros }: Question, verdicts: readonly LeftoverVerdict[]): boolean {
  const { resource } = leftover;
  const isUnused = !watched.guest.isDead && resource.site.open.has(resource) && resource.usedMicros === usedMicros;
  return isUnused && verdicts.includes(judgeLeftover(watched, leftover));
}

function listQuestions(tester: Guest): Question[] {
  return listMachines(tester)
    .flatMap(([, machine]) => machine?.guests.map(watchedOf) ?? [])
    .filter(({ options, requests }) => requests.failed.length > 0 && options.isOn('process/no-leak'))
    .flatMap((watched) =>
      watched.resources.list('file', 'socket', 'interval').flatMap((resource) => {
        const leftover = findLeftover(watched, resource);
        return leftover === undefined ? [] : { watched, leftover, usedMicros: resource.usedMicros };
      }),
    );
}

/** Whether a pool might still close an idle connection, which it can only do if the process has a pending timer. */
function mayShrink({ watched: { guest, resources }, leftover }: Question): boolean {
  const hasTimer = guest.timers
    .list()
    .some((timer) => !timer.isInterval || resources.findInterval(timer) !== undefined);
  return leftover.resource.site.kind === 'socket' && hasTimer;
}
