/** An in-memory terminal and fake results for output tests. */
import { PassThrough } from 'node:stream';
import type { CampaignFailure, CampaignResult } from '@barksim/fuzzer';
import type { Failure, Gap, Tested } from '@barksim/sim-core';
import { createTerminal, type Terminal } from '../../src/output/terminal.ts';

/** Creates an in-memory terminal. The fields in `stream`, such as `isTTY`, are set on all three streams. */
export function terminalWith(stream: object = {}, env: NodeJS.ProcessEnv = {}): Terminal {
  const create = (): PassThrough => Object.assign(new PassThrough({ encoding: 'utf8' }), stream);
  const streams = { stdin: create(), stdout: create(), stderr: create() };
  return createTerminal(streams as unknown as NodeJS.Process, env, 'barksim');
}

/** Returns the text that was written since the last call. */
export function take(stream: NodeJS.WriteStream): string {
  return stream.read() ?? '';
}

export function testedWith(changes: object = {}): Tested {
  return { nodes: {}, events: 0, checks: {}, skipped: {}, ...changes };
}

export function gapOf(rule: string, changes: object = {}): Gap {
  return { rule, text: 'It never happens.', ...changes } as Gap;
}

export function failureWith(changes: object = {}, violation: object = {}): Failure {
  return {
    scenario: 'shop',
    seed: '7',
    failingSeed: { seed: '7' },
    options: { untilMicros: 1, bug: null, strict: false },
    nodeNames: ['db'],
    plan: { settings: {}, faults: [] },
    violation: {
      property: 'paid',
      expected: 'once',
      seen: 'twice',
      eventIndex: 100,
      atMicros: 1,
      nodes: [],
      ...violation,
    },
    events: 100,
    simulatedMicros: 1,
    fingerprint: 'f00d',
    ...changes,
  };
}

export function failedSeed(seed: string, changes: object = {}): CampaignFailure {
  return { seed, property: 'paid', title: 'paid', eventIndex: 100, failure: undefined, ...changes } as CampaignFailure;
}

/** Returns a campaign result, which defaults to 20 passing seeds. */
export function resultWith(changes: object = {}): CampaignResult {
  return {
    scenario: 'shop',
    endedBy: 'seeds',
    seedsRun: 20,
    failures: [],
    remarks: [],
    undecided: [],
    broken: undefined,
    nondeterministic: [],
    verifiedSeeds: 0,
    events: 5_000,
    simulatedMicros: 60_000_000,
    coverage: {},
    codeCoverage: undefined,
    faults: {},
    tested: testedWith(),
    gaps: [],
    fingerprint: 'cafe',
    wallMillis: 2_000,
    ...changes,
  };
}
