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

export class LeakProbe {
  readonly #tester: Guest;
  readonly #host: ProbeHost;
  readonly #questions: readonly Question[];

  constructor(tester: Guest, host: ProbeHost) {
    this.#tester = tester;
    this.#host = host;
    this.#questions = asHarness(tester, () => listQuestions(tester));
  }

  async run(): Promise<void> {
    if (this.#host.steps.length === 0 || this.#findOpen().length === 0) return;
    this.#host.setProbing(true);
    await sleep(this.#tester, LOOK_MICROS);
    await this.#waitWhile(mayShrink, SHRINK_MICROS);
    await this.#runSteps();
    if (this.#findOpen(['suspect']).length > 0) {
      // The failed request may still have been using the resource, so wait until all common timeouts have expired.
      await this.#waitWhile(() => true, WARNING_MICROS);
      await this.#runSteps();
      await this.#waitWhile(mayShrink, WARNING_MICROS);
    }
    this.#host.setProbing(false);
  }

  /** Returns the resources from failed requests that are still open and unused, but not yet proven to be leaks. */
  #findOpen(verdicts: readonly LeftoverVerdict[] = ['suspect', 'kept']): Question[] {
    const isOpen = ({ watched, leftover, usedMicros }: Question): boolean =>
      !watched.guest.isDead &&
      leftover.resource.site.open.has(leftover.resource) &&
      leftover.resource.usedMicros === usedMicros &&
      verdicts.includes(judgeLeftover(watched, leftover));
    return asHarness(this.#tester, () => this.#questions.filter(isOpen));
  }

  async #waitWhile(mayChange: (question: Question) => boolean, limitMicros: Micros): Promise<void> {
    for (let waited = 0; waited < limitMicros && this.#findOpen().some(mayChange); waited += LOOK_MICROS)
      await sleep(this.#tester, LOOK_MICROS);
  }

  async #runSteps(): Promise<void> {
    for (const step of this.#host.steps) {
      if (this.#findOpen().length === 0) return;
      await this.#host.runAgain(step);
      // Pause, so that any resource closed in the meantime can be attributed to this step.
      await sleep(this.#tester, IDLE);
    }
  }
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
