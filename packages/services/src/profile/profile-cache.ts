/**
 * Keeps profiles for later commands. The name of a file is a digest of all that the rehearsal gets from its scenario. The
 * file lists what the processes have read from the real machine, and it applies only while all of that is unchanged.
 */
import fs from 'node:fs';
import path from 'node:path';
import { threadId } from 'node:worker_threads';
import { digestInputs, recordInputs, type RealInput } from '@barksim/processes';
import { withoutGuards } from '@barksim/sim-core/internal';
import { digestOf, findCache, ignoringErrors, markUsed, removeLeastUsed } from '../cache-directory.ts';
import { readyOf } from '../workload/test-options.ts';
import { learnProfile, type ServiceProfile, type ServiceSetup } from './learn-profile.ts';

/** A digest of barksim's own code, which the bundler inserts. Without it, nothing is cached. */
declare const BARKSIM_BUILD: string | undefined;

/** A program that is completely described by data and by the files that it reads. State machines are not. */
export interface DescribedProgram {
  /** Returns JSON, in which `Map` and `RegExp` are allowed too. Functions do not count. */
  describeForCache(): unknown;
}

interface CachedProfile {
  readonly inputs: readonly RealInput[];
  readonly digest: string;
  readonly profile: ServiceProfile;
}

/** Returns the cached profile, or learns it. A cache that cannot be used only costs time. */
export function findProfile(setup: ServiceSetup): ServiceProfile {
  const file = fileOf(setup);
  if (file === undefined) return learnProfile(setup);
  const known = withoutGuards(() => readProfile(file));
  if (known !== undefined) return known;
  const [profile, inputs] = recordInputs(() => learnProfile(setup));
  // The cause may be outside of the inputs, such as a broken installation. Such a profile would outlive the repair.
  if (hasNoWorkingStep(setup, profile)) return profile;
  withoutGuards(() => writeProfile(file, { inputs, digest: digestInputs(inputs), profile }));
  return profile;
}

function hasNoWorkingStep({ plan }: ServiceSetup, { pace }: ServiceProfile): boolean {
  return (plan.workload?.steps.length ?? 0) > 0 && Object.keys(pace?.stepMicros ?? {}).length === 0;
}

/** Learns the profile again. Removes a cached one that differs, so that it does not fail later campaigns too. */
export function relearnProfile(setup: ServiceSetup, known: ServiceProfile): ServiceProfile {
  const profile = learnProfile(setup);
  const file = profile.rehearsal.fingerprint === known.rehearsal.fingerprint ? undefined : fileOf(setup);
  if (file !== undefined) withoutGuards(() => ignoringErrors(() => fs.rmSync(file)));
  return profile;
}

function fileOf({ scenario, cluster, ...options }: ServiceSetup): string | undefined {
  if (typeof BARKSIM_BUILD === 'undefined') return undefined;
  const { nodes, network, disk } = scenario.build(options.plan);
  const programs = nodes.map(({ program }) => (program as Partial<DescribedProgram>).describeForCache?.());
  if (programs.includes(undefined)) return undefined;
  // The test process finds its functions by the name.
  const { name, disabledRules, accept, failOnWarnings } = scenario;
  const groups = [cluster.serverGroups, Object.keys(cluster.roster.groups).map((group) => readyOf(cluster, group))];
  const specs = nodes.map(({ program: _program, ...spec }) => spec);
  const all = [name, options, specs, programs, groups, network, disk, disabledRules, accept, failOnWarnings];
  return withoutGuards(() => {
    const digest = digestOf(BARKSIM_BUILD, process.versions, JSON.stringify(all, toJson));
    return path.join(findCache('profiles'), `profile-${digest}.json`);
  });
}

function toJson(_key: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value];
  return value instanceof RegExp || typeof value === 'bigint' ? String(value) : value;
}

function readProfile(file: string): ServiceProfile | undefined {
  try {
    const { inputs, digest, profile } = JSON.parse(fs.readFileSync(file, 'utf8')) as CachedProfile;
    if (digestInputs(inputs) !== digest) return undefined;
    markUsed(file);
    return profile;
  } catch {
    // The file is missing or damaged.
    return undefined;
  }
}

function writeProfile(file: string, cached: CachedProfile): void {
  const unfinished = `${file}.${process.pid}-${threadId}`;
  ignoringErrors(() => {
    fs.mkdirSync(path.dirname(file), { recursive: true, mode: 0o700 });
    fs.writeFileSync(unfinished, JSON.stringify(cached), { mode: 0o600 });
    fs.renameSync(unfinished, file);
  });
  removeLeastUsed(file);
}
