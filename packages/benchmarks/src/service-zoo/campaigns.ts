/** Fuzzes the deliberately buggy services in `service-zoo/` through the CLI, as a user would. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { NO_FAULTS } from '@barksim/sim-core';
import { copyProject, THIS_CHECKOUT } from '../project-copy.ts';
import { runTimed } from '../timed-command.ts';
import { ZOO_DIRECTORY, type ServiceBug } from './catalog.ts';

/** The result of searching for one bug. */
export interface Search {
  /** Number of seeds run, including the one that found the bug. */
  readonly seeds: number;
  /** The seed that found the bug, or null. */
  readonly seed: string | null;
  readonly processorSeconds: number;
  /** Violations of other properties found along the way. */
  readonly others: readonly Alarm[];
}

/** The result of one `fuzz` command. */
export interface Campaign {
  readonly seeds: number;
  readonly processorSeconds: number;
  readonly alarms: readonly Alarm[];
}

export interface Alarm {
  readonly seed: string;
  readonly property: string;
}

/** The fields of `fuzz --json` that are read here. */
interface Report {
  readonly seedsRun: number;
  readonly failures: readonly Alarm[];
  readonly verdict?: string;
  readonly error: unknown;
  readonly gaps?: readonly unknown[];
}

const PG = fileURLToPath(new URL('../../node_modules/pg', import.meta.url));

/** Runs campaigns in a temporary copy of `service-zoo/`, so that they don't leave files in the repository. */
export class Campaigns {
  readonly #directory = fs.mkdtempSync(path.join(os.tmpdir(), 'service-zoo-'));
  readonly #workers: number;

  constructor(workers: number) {
    this.#workers = workers;
    copyProject(ZOO_DIRECTORY, this.#directory, THIS_CHECKOUT);
    fs.symlinkSync(PG, path.join(this.#directory, 'node_modules', 'pg'), 'junction');
  }

  /** Runs up to `limit` seeds, starting at `first`, until one violates a property that the bug should break. */
  search({ name, properties }: ServiceBug, first: number, limit: number): Search {
    const others: Alarm[] = [];
    let seeds = 0;
    let processorSeconds = 0;
    while (seeds < limit) {
      const campaign = this.#fuzz(name, [`--seeds=${first + seeds}..${first + limit - 1}`, '--bail']);
      seeds += campaign.seeds;
      processorSeconds += campaign.processorSeconds;
      // A seed can violate several properties, so prefer an expected one.
      const alarm = campaign.alarms.find(({ property }) => properties.includes(property)) ?? campaign.alarms[0];
      if (alarm === undefined) break;
      if (properties.includes(alarm.property)) return { seeds, seed: alarm.seed, processorSeconds, others };
      if (alarm.seed === NO_FAULTS) throw new Error(`${name} violates "${alarm.property}" without faults`);
      others.push(alarm);
    }
    return { seeds, seed: null, processorSeconds, others };
  }

  runControl(name: string, seeds: number): Campaign {
    return this.#fuzz(name, [`--seeds=${seeds}`]);
  }

  close(): void {
    fs.rmSync(this.#directory, { recursive: true });
  }

  /** Runs `fuzz`. Throws unless the campaign passes or finds a violation. */
  #fuzz(name: string, args: readonly string[]): Campaign {
    const options = [`--workers=${this.#workers}`, '--no-shrink', '--json'];
    const { status, stdout, stderr, processorSeconds } = runTimed(THIS_CHECKOUT, ['fuzz', name, ...args, ...options], {
      cwd: this.#directory,
    });
    if (stdout === '') throw new Error(`${name} failed to run: ${stderr}`);
    const { seedsRun, failures, verdict, error, gaps }: Report = JSON.parse(stdout);
    if (status !== 0 && status !== 1) throw new Error(`${name}: ${JSON.stringify({ verdict, error, gaps })}`);
    return {
      // `seedsRun` is 0 if the fault-free run already fails.
      seeds: Math.max(seedsRun, 1),
      processorSeconds,
      alarms: failures.map(({ seed, property }) => ({ seed, property })),
    };
  }
}
