/**
 * Keeps the results of runs that every campaign repeats, such as profiles and surveys. A file's name is a digest of
 * everything that those runs get from the scenario. The file lists what the processes read from the real machine, and
 * applies only while that is unchanged.
 */
import fs from 'node:fs';
import path from 'node:path';
import {
  digestInputs,
  digestOf,
  findCache,
  ignoringErrors,
  markUsed,
  recordInputs,
  storeInCache,
  type RealInput,
} from '@barksim/processes';
import { withoutGuards } from '@barksim/sim-core/internal';
import { readyOf } from '../workload/test-options.ts';
import { learnProfile, type ServiceProfile, type ServiceSetup } from './learn-profile.ts';

/** A digest of barksim's own code, which the bundler inserts. Without it, nothing is cached. */
declare const BARKSIM_BUILD: string | undefined;

/** A program that is completely described by data and by the files that it reads. State machines are not. */
export interface DescribedProgram {
  /** Returns JSON, in which `Map` and `RegExp` are allowed too. Functions do not count. */
  describeForCache(): unknown;
}

/** All its fields are a part of the name of the file. */
type Setup = Pick<ServiceSetup, 'scenario' | 'plan'> & Partial<Pick<ServiceSetup, 'cluster'>>;

type Kind = 'profile' | 'survey' | 'longer-run';

interface Cached<Value> {
  readonly inputs: readonly RealInput[];
  readonly digest: string;
  readonly value: Value;
}

/** Returns the cached profile, or learns it. */
export function findProfile(setup: ServiceSetup): ServiceProfile {
  return findCached(
    'profile',
    setup,
    () => learnProfile(setup),
    (profile) => !hasNoWorkingStep(setup, profile),
  );
}

/** Returns the cached JSON, or learns it. A cache that cannot be used only costs time. */
export function findCached<Value>(
  kind: Kind,
  setup: Setup,
  learn: () => Value,
  hasWorked: (value: Value) => boolean,
): Value {
  const file = fileOf(kind, setup);
  if (file === undefined) return learn();
  const known = withoutGuards(() => readCached<Value>(file));
  if (known !== undefined) return known;
  const [value, inputs] = recordInputs(learn);
  // The cause of a failure may be outside of the inputs, such as a broken installation. Its file would outlive the repair.
  if (hasWorked(value))
    withoutGuards(() => storeInCache(file, JSON.stringify({ inputs, digest: digestInputs(inputs), value })));
  return value;
}

function hasNoWorkingStep({ plan }: ServiceSetup, { pace }: ServiceProfile): boolean {
  return (plan.workload?.steps.length ?? 0) > 0 && Object.keys(pace?.stepMicros ?? {}).length === 0;
}

/** Learns the profile again. Removes a cached one that differs, so that it does not fail later campaigns too. */
export function relearnProfile(setup: ServiceSetup, known: ServiceProfile): ServiceProfile {
  const profile = learnProfile(setup);
  const file =
    profile.profilingRun.fingerprint === known.profilingRun.fingerprint ? undefined : fileOf('profile', setup);
  if (file !== undefined) withoutGuards(() => ignoringErrors(() => fs.rmSync(file)));
  return profile;
}

function fileOf(kind: Kind, { scenario, cluster, ...options }: Setup): string | undefined {
  if (typeof BARKSIM_BUILD === 'undefined') return undefined;
  const { nodes, network, disk } = scenario.build(options.plan);
  const programs = nodes.map(({ program }) => (program as Partial<DescribedProgram>).describeForCache?.());
  if (programs.includes(undefined)) return undefined;
  // The test process finds its functions by the name.
  const { name, disabledRules, accept, failOnWarnings } = scenario;
  const groups = cluster && [
    cluster.serverGroups,
    Object.keys(cluster.roster.groups).map((group) => readyOf(cluster, group)),
  ];
  const specs = nodes.map(({ program: _program, ...spec }) => spec);
  const all = [name, options, specs, programs, groups, network, disk, disabledRules, accept, failOnWarnings];
  return withoutGuards(() => {
    const digest = digestOf(BARKSIM_BUILD, process.versions, JSON.stringify(all, toJson));
    return path.join(findCache('profiles'), `${kind}-${digest}.json`);
  });
}

function toJson(_key: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) return [...value];
  return value instanceof RegExp || typeof value === 'bigint' ? String(value) : value;
}

function readCached<Value>(file: string): Value | undefined {
  try {
    const { inputs, digest, value } = JSON.parse(fs.readFileSync(file, 'utf8')) as Cached<Value>;
    if (digestInputs(inputs) !== digest) return undefined;
    markUsed(file);
    return value;
  } catch {
    // The file is missing or damaged.
    return undefined;
  }
}
