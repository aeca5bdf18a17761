/** Runs the scenarios of the zoo with the command line, as a user does. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { NO_FAULTS } from '@barksim/sim-core';
import { copyProject, THIS_CHECKOUT } from '../project-copy.ts';
import { runTimed } from '../timed-command.ts';
import { ZOO_DIRECTORY, type ServiceBug } from './catalog.ts';

/** The search for one bug. */
export interface Search {
  /** Number of seeds run, including the one that found the bug. */
  readonly seeds: number;
  /** The seed that found the bug, or null. */
  readonly seed: string | null;
  readonly processorSeconds: number;
  /** Violations of other properties on the way. */
  readonly others: readonly Alarm[];
}

/** The campaign of one twin. */
export interface TwinCampaign {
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

/** Campaigns in a copy of the zoo, so that they leave no files in the repository. */
export class Campaigns {
  readonly #directory = fs.mkdtempSync(path.join(os.tmpdir(), 'service-zoo-'));
  readonly #workers: number;

  constructor(workers: number) {
    this.#workers = workers;
    copyProject(ZOO_DIRECTORY, this.#directory, THIS_CHECKOUT);
    fs.symlinkSync(PG, path.join(this.#directory, 'node_modules', 'pg'), 'junction');
  }

  /** Runs seeds from `first` on, until one violates an expected property. */
  search({ name, properties }: ServiceBug, first: number, limit: number): Search {
    const others: Alarm[] = [];
    let seeds = 0;
    let processorSeconds = 0;
    while (seeds < limit) {
      const campaign = this.#fuzz(name, [`--seeds=${first + seeds}..${first + limit - 1}`, '--bail']);
      seeds += campaign.seeds;
      processorSeconds += campaign.processorSeconds;
      // A seed may have several.
      const alarm = campaign.alarms.find(({ property }) => properties.includes(property)) ?? campaign.alarms[0];
      if (alarm === undefined) break;
      if (properties.includes(alarm.property)) return { seeds, seed: alarm.seed, processorSeconds, others };
      if (alarm.seed === NO_FAULTS) throw new Error(`${name} violates "${alarm.property}" without faults`);
      others.push(alarm);
    }
    return { seeds, seed: null, processorSeconds, others };
  }

  runTwin(name: string, seeds: number): TwinCampaign {
    return this.#fuzz(name, [`--seeds=${seeds}`]);
  }

  close(): void {
    fs.rmSync(this.#directory, { recursive: true });
  }

  /** Throws if the campaign neither passes nor finds a violation under faults. */
  #fuzz(name: string, args: readonly string[]): TwinCampaign {
    const options = [`--workers=${this.#workers}`, '--no-shrink', '--json'];
    const { status, stdout, stderr, processorSeconds } = runTimed(THIS_CHECKOUT, ['fuzz', name, ...args, ...options], {
      cwd: this.#directory,
    });
    if (stdout === '') throw new Error(`${name} does not run: ${stderr}`);
    const { seedsRun, failures, verdict, error, gaps }: Report = JSON.parse(stdout);
    if (status !== 0 && status !== 1) throw new Error(`${name}: ${JSON.stringify({ verdict, error, gaps })}`);
    return {
      // A campaign ends early if its run without faults fails.
      seeds: Math.max(seedsRun, 1),
      processorSeconds,
      alarms: failures.map(({ seed, property }) => ({ seed, property })),
    };
  }
}
