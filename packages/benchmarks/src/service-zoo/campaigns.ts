/** Runs the scenarios of the zoo with the command line, as a user does, so that any version of barksim can be measured. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { readFailureFile, shrunkFileOf } from '@barksim/fuzzer';
import { countFaults, NO_FAULTS } from '@barksim/sim-core';
import { runTimed, type TimedCommand } from '../timed-command.ts';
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

/** The failure of one bug, before and after `barksim shrink`. */
export interface Shrunk {
  readonly seed: string;
  readonly foundFaults: number;
  readonly faults: number;
  /** Null if the scenario has no workload. */
  readonly foundSteps: number | null;
  readonly steps: number | null;
  readonly storyLines: number;
  readonly processorSeconds: number;
}

export interface Alarm {
  readonly seed: string;
  readonly property: string;
}

export interface CampaignsOptions {
  /** The root of a built checkout of barksim. */
  readonly checkout: string;
  /** Kinds of faults instead of the default, separated by commas. */
  readonly faults: string | undefined;
  readonly workers: number;
  /** Folders of the zoo that this version of barksim cannot load. */
  readonly omitted?: readonly string[];
}

/** The fields of `fuzz --json` that are read here. */
interface Report {
  readonly seedsRun: number;
  readonly failures: readonly Alarm[];
  readonly verdict?: string;
  readonly error: unknown;
  readonly gaps?: readonly unknown[];
}

/** As in the configuration of the zoo. */
const FAILURES = 'barksim-failures';
const PG = fileURLToPath(new URL('../../node_modules/pg', import.meta.url));

/** Campaigns in a copy of the zoo, in which the chosen barksim is installed. */
export class Campaigns {
  readonly #directory = fs.mkdtempSync(path.join(os.tmpdir(), 'service-zoo-'));
  readonly #options: CampaignsOptions;

  constructor(options: CampaignsOptions) {
    this.#options = options;
    const barksim = path.resolve(options.checkout, 'packages', 'barksim');
    fs.cpSync(ZOO_DIRECTORY, this.#directory, { recursive: true, filter: (file) => !file.includes(FAILURES) });
    for (const folder of options.omitted ?? []) fs.rmSync(path.join(this.#directory, folder), { recursive: true });
    fs.mkdirSync(path.join(this.#directory, 'node_modules'), { recursive: true });
    fs.symlinkSync(barksim, path.join(this.#directory, 'node_modules', 'barksim'), 'junction');
    fs.symlinkSync(PG, path.join(this.#directory, 'node_modules', 'pg'), 'junction');
  }

  /** Runs seeds from `first` on, until one violates an expected property. */
  search({ name, properties }: ServiceBug, first: number, limit: number): Search {
    const others: Alarm[] = [];
    let [seeds, processorSeconds] = [0, 0];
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

  /** Shrinks the failure that a search has found. Also returns the report of the command. */
  shrink(name: string, seed: string): { shrunk: Shrunk; report: string } {
    const folder = path.join(this.#directory, FAILURES);
    const fileName = fs.readdirSync(folder).find((each) => each.startsWith(`${name}.seed-${seed}.`))!;
    const { status, stdout, stderr, processorSeconds } = this.#execute(['shrink', path.join(FAILURES, fileName)]);
    if (status !== 1) throw new Error(`${name} does not shrink: ${stdout}${stderr}`);
    const found = readFailureFile(path.join(folder, fileName));
    const { plan, story } = readFailureFile(shrunkFileOf(path.join(folder, fileName)));
    const shrunk = {
      seed,
      foundFaults: countFaults(found.plan),
      faults: countFaults(plan),
      foundSteps: found.plan.workload?.steps.length ?? null,
      steps: plan.workload?.steps.length ?? null,
      storyLines: story!.lines.length,
      processorSeconds,
    };
    return { shrunk, report: stdout };
  }

  runTwin(name: string, seeds: number): TwinCampaign {
    return this.#fuzz(name, [`--seeds=${seeds}`]);
  }

  close(): void {
    fs.rmSync(this.#directory, { recursive: true });
  }

  /** Throws if the campaign neither passes nor finds a violation under faults. */
  #fuzz(name: string, args: readonly string[]): TwinCampaign {
    const options = [`--workers=${this.#options.workers}`, '--no-shrink', '--json'];
    const { status, stdout, stderr, processorSeconds } = this.#execute(['fuzz', name, ...args, ...options]);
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

  #execute(args: readonly string[]): TimedCommand {
    const env = { ...process.env, SERVICE_ZOO_FAULTS: this.#options.faults };
    const result = runTimed(this.#options.checkout, args, { cwd: this.#directory, env });
    return { ...result, processorSeconds: Math.round(result.processorSeconds * 10) / 10 };
  }
}
