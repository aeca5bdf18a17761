/**
 * Caches the results of runs that every campaign repeats, such as the profiling run. Each cache file is named after
 * a hash of everything that those runs get from the scenario. It also lists what the processes read from the real
 * machine, and is only valid while those inputs are unchanged.
 */
import fs from 'node:fs';
import path from 'node:path';
import type { Profiled } from '@barksim/authoring/internal';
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

/** A program whose runs can be cached, because its options and the files it reads fully determine its behavior. */
export interface DescribedProgram {
  /** Returns the program's cache key: JSON that can also contain `Map` and `RegExp`. Functions are ignored. */
  describeForCache(): unknown;
}

/** The inputs that are hashed to form a cache file's name. */
type Setup = Pick<ServiceSetup, 'scenario' | 'plan'> & Partial<Pick<ServiceSetup, 'cluster'>>;

type Kind = 'profile' | 'survey' | 'longer-run';

interface Cached<Value> {
  readonly inputs: readonly RealInput[];
  readonly digest: string;
  readonly value: Value;
}

/** Returns the cached result of the profiling run, or performs that run on a cache miss. */
export function findProfile({ options, ...setup }: ServiceSetup): Profiled<ServiceProfile> {
  const hasSteps = (setup.plan.workload?.steps.length ?? 0) > 0;
  let learned: Profiled<ServiceProfile> | undefined;
  const hasWorked = ({ pace }: ServiceProfile): boolean =>
    learned!.report!.verdict !== 'violation' && (!hasSteps || Object.keys(pace?.stepMicros ?? {}).length > 0);
  const learn = (): ServiceProfile => (learned = learnProfile({ ...setup, options })).profile;
  const profile = findCached('profile', setup, learn, hasWorked);
  return learned ?? { profile };
}

/** Returns the cached value, or calls `learn` on a cache miss. An unusable cache is treated as a miss. */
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
  // Don't cache failures. If the cause isn't one of the tracked inputs (a broken install, say), fixing it wouldn't
  // invalidate the entry.
  if (hasWorked(value))
    withoutGuards(() => storeInCache(file, JSON.stringify({ inputs, digest: digestInputs(inputs), value })));
  return value;
}

export function forgetProfile(setup: ServiceSetup): void {
  const file = fileOf('profile', setup);
  if (file !== undefined) withoutGuards(() => ignoringErrors(() => fs.rmSync(file)));
}

function fileOf(kind: Kind, { scenario, cluster, ...options }: Setup): string | undefined {
  if (typeof BARKSIM_BUILD === 'undefined') return undefined;
  const { nodes, network, disk, deadlines, checkKeys = [] } = scenario.build(options.plan);
  // A check can end or extend a run. Its code is only among the recorded inputs if a test process loads the scenario.
  if (options.plan.workload === undefined && checkKeys.includes(undefined)) return undefined;
  const programs = nodes.map(({ program }) => (program as Partial<DescribedProgram>).describeForCache?.());
  if (programs.includes(undefined)) return undefined;
  // The name is part of the key because the test process uses it to look up its functions.
  const { name, disabledRules, accept, failOnWarnings } = scenario;
  const groups = cluster && [
    cluster.serverGroups,
    Object.keys(cluster.roster.groups).map((group) => readyOf(cluster, group)),
  ];
  const specs = nodes.map(({ program: _program, ...spec }) => spec);
  const checks = [checkKeys, deadlines, disabledRules, accept, failOnWarnings];
  const all = [name, options, specs, programs, groups, network, disk, checks];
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
