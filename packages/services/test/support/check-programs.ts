import { defineScenario, type Duration } from '@barksim/authoring';
import {
  callFromEventLoop,
  learnAndDraw,
  runSeed,
  type DisabledRule,
  type Fault,
  type RunReport,
} from '@barksim/sim-core';
import type { ProcessOptions } from '../../src/index.ts';
import { processOf } from './run-programs.ts';

const PRELUDE = `
  import fs from 'node:fs'; import http from 'node:http'; import http2 from 'node:http2'; import net from 'node:net';
  import { once } from 'node:events'; import { pipeline } from 'node:stream';
  import { setTimeout as sleep } from 'node:timers/promises';
  const serve = (handler) => http.createServer(handler).listen(80);
  const get = (path, options = {}) => new Promise((done) => {
    http.get('http://server' + path, options, (response) => response.resume().on('close', done)).on('error', done);
  });
  const leave = (path, millis) => get(path, { agent: false, signal: AbortSignal.timeout(millis) });
  const repeat = async (count, step) => { for (let at = 0; at < count; at += 1) { await step(at); await sleep(300); } };
`.replaceAll('\n', '');

export interface CheckOptions {
  readonly faults?: readonly Fault[];
  /** Whether the rules get a fault-free run as a baseline. */
  readonly isProfiled?: boolean;
  readonly disable?: readonly DisabledRule[];
  readonly failOnWarnings?: boolean;
  readonly recoversWithin?: Duration;
  /** Options that apply to all programs. */
  readonly options?: ProcessOptions;
}

/** Runs each program on its own node with the built-in rules. Line 1 of each file is `PRELUDE`. */
export function reportOf(
  programs: Readonly<Record<string, string>>,
  { faults = [], disable = [], failOnWarnings = false, isProfiled = false, recoversWithin, options }: CheckOptions = {},
): Promise<RunReport> {
  const nodes = Object.fromEntries(
    Object.entries(programs).map(([name, text]) => [name, processOf(name, `${PRELUDE}\n${text}`, options)]),
  );
  const scenario = defineScenario({
    name: 'checks',
    nodes,
    faults: isProfiled ? ['kill'] : [],
    rules: { disable, failOnWarnings },
    ...(recoversWithin && { recoversWithin }),
  });
  return callFromEventLoop(() => runSeed(scenario, '1', { plan: { ...learnAndDraw(scenario, '1'), faults } }));
}

/** Returns the first violation, falling back to the first warning or `pass`. Paths are shortened to file names. */
export async function verdictOf(programs: Readonly<Record<string, string>>, options?: CheckOptions): Promise<string> {
  const {
    violations: [violation],
    remarks: [warning] = [],
  } = await reportOf(programs, options);
  const withoutPaths = (text: string): string => text.replaceAll(/\([^\s()]*\//g, '(');
  if (violation !== undefined) return withoutPaths(`${violation.property}: ${violation.seen}`);
  return warning === undefined ? 'pass' : withoutPaths(`warning ${warning.title.split(':')[0]}: ${warning.seen}`);
}
