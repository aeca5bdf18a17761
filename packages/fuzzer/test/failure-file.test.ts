import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import {
  failureFileName,
  failureOf,
  FAULT_DEFINITIONS,
  NODES_FIELD,
  runSeed,
  type Extension,
  type Failure,
  type Fault,
  type FaultDefinition,
  type FaultField,
  type Scenario,
} from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { adaptFailure } from '../src/failure/adapt-failure.ts';
import { readFailureFile, writeFailureFile, writeShrunkFailure } from '../src/failure/failure-file.ts';
import { replayFailure } from '../src/failure/replay-failure.ts';
import { InputFileError } from '../src/failure/versioned-file.ts';
import { tokenRing } from './support/token-ring.mjs';

let failure: Failure;
let directory: string;

beforeAll(() => {
  failure = failureOf(tokenRing, runSeed(tokenRing, '0', { bug: 'D1' }))!;
});

beforeEach(() => {
  directory = fs.mkdtempSync(path.join(os.tmpdir(), 'failure files '));
});

afterEach(() => fs.rmSync(directory, { recursive: true }));

/** Returns a valid value for a fault field. */
function sample({ type, choices, min, max }: FaultField): unknown {
  const samples: Partial<Record<FaultField['type'], unknown>> = {
    target: 'leader',
    targets: [0, 'leader'],
    groups: [[0, 'leader'], [1]],
    pairs: [[0, 'leader']],
    text: 'chunk/',
    texts: ['chunk/'],
    choice: choices?.[0],
    flag: true,
    delay: { kind: 'uniform', minMicros: 1, maxMicros: 2 },
  };
  return samples[type] ?? min ?? max ?? 7;
}

/** Returns the error message for a file with this content. */
function errorFor(content: string): string {
  const file = path.join(directory, 'given.json');
  fs.writeFileSync(file, content);
  try {
    readFailureFile(file);
  } catch (error) {
    expect(error).toBeInstanceOf(InputFileError);
    expect((error as Error).message).not.toContain('\n');
    return (error as Error).message.replace(file, 'FILE');
  }
  throw new Error('the file was read');
}

/** Returns the contents of a valid failure file with `change` applied. */
function edited(change: (content: any) => void): string {
  const content = JSON.parse(fs.readFileSync(writeFailureFile(directory, failure), 'utf8'));
  change(content);
  return JSON.stringify(content);
}

describe('a failure file', () => {
  it('reproduces the violation, event and fingerprint', () => {
    const read = readFailureFile(writeFailureFile(directory, failure));
    expect(read).toEqual(failure);
    const replay = replayFailure(tokenRing, read);
    expect(replay.report.violations[0]).toEqual(failure.violation);
    expect(replay.report.fingerprint).toBe(failure.fingerprint);
  });

  it('contains its format, version, options and plan', () => {
    const content = JSON.parse(fs.readFileSync(writeFailureFile(directory, failure), 'utf8'));
    expect(content).toMatchObject({ format: 'barksim-failure', version: 3, scenario: 'test/token-ring', seed: '0' });
    expect(content.options).toEqual({ untilMicros: 500_000, bug: 'D1', strict: false });
    expect(Object.keys(content.plan)).toEqual(['settings', 'faults']);
  });

  it('can still be read in the version 1 format', () => {
    const file = path.join(directory, 'old.json');
    fs.writeFileSync(
      file,
      edited((content) => void Object.assign(content, { version: 1, lastEvents: [] })),
    );
    expect(readFailureFile(file)).toEqual(failure);
  });

  it("contains the run's interventions", () => {
    const interventions = [{ on: 'n1>n2 token #1', action: 'drop' }] as const;
    const changed = { ...failure, plan: { ...failure.plan, interventions } };
    expect(readFailureFile(writeFailureFile(directory, changed))).toEqual(changed);
    const misspelled = edited((content) => (content.plan.interventions = [{ on: 'n1>n2', action: 'drop' }]));
    expect(errorFor(misspelled)).toContain('plan.interventions[0].on is "n1>n2"; expected a name such as');
  });

  it('is named after its run, with unsafe characters replaced', () => {
    expect(failureFileName(failure)).toBe('test-token-ring.seed-0.bug-D1.json');
    const odd = [failureFileName({ ...failure, seed: '../ü' }), failureFileName({ ...failure, seed: '../ö' })];
    expect(odd[0]).toMatch(/^test-token-ring\.seed-\.\.__\.bug-D1\.[0-9a-f]{8}\.json$/);
    expect(odd[0]).not.toBe(odd[1]);
  });

  it('overwrites an earlier file for the same run', () => {
    writeFailureFile(directory, failure);
    writeFailureFile(directory, failure);
    expect(fs.readdirSync(directory)).toEqual(['test-token-ring.seed-0.bug-D1.json']);
  });

  it('keeps an earlier file that only differs in its plan', () => {
    const first = writeFailureFile(directory, failure);
    const second = writeFailureFile(directory, {
      ...failure,
      plan: { ...failure.plan, settings: { route: 'refund' } },
    });
    expect(second).toBe(first.replace('.json', '.2.json'));
  });

  it('leaves no temporary file if it cannot be written', () => {
    fs.mkdirSync(path.join(directory, failureFileName(failure)));
    expect(() => writeFailureFile(directory, failure)).toThrow();
    expect(fs.readdirSync(directory)).toEqual([failureFileName(failure)]);
  });
});

describe('readFailureFile rejects', () => {
  it('a missing file', () => {
    expect(() => readFailureFile(path.join(directory, 'absent.json'))).toThrow(
      /absent\.json: no such file or directory; expected a failure file/,
    );
  });

  it('a directory', () => {
    expect(() => readFailureFile(directory)).toThrow(/it is a directory/);
  });

  const foreign: [string, string, RegExp][] = [
    ['an empty file', '', /^FILE is not a failure file: it is empty$/],
    ['plain text', 'seed 8812', /^FILE is not a failure file: it is not JSON \(/],
    ['a list', '[]', /expected an object with "format": "barksim-failure"$/],
    ['null', 'null', /expected an object with "format"/],
    ["another tool's file", '{"format":"jepsen"}', /its format is "jepsen"; expected "barksim-failure"$/],
    ['a file without a version', '{"format":"barksim-failure"}', /is invalid: version is missing; expected an integer/],
    ['a non-numeric version', '{"format":"barksim-failure","version":"one"}', /version is "one"; expected an integer/],
    [
      'a newer version',
      '{"format":"barksim-failure","version":4}',
      /written by a newer barksim: its version is 4; expected at most 3$/,
    ],
  ];
  it.each(foreign)('%s', (_what, content, expected) => expect(errorFor(content)).toMatch(expected));

  it('a truncated file', () => {
    const whole = fs.readFileSync(writeFailureFile(directory, failure), 'utf8');
    for (const part of [0.1, 0.5, 0.99]) {
      expect(errorFor(whole.slice(0, Math.floor(whole.trimEnd().length * part)))).toMatch(
        /is not a failure file: it is not JSON/,
      );
    }
  });
});

describe('a validation error identifies the field', () => {
  const fields = [
    'scenario',
    'seed',
    'options',
    'nodeNames',
    'plan',
    'violation',
    'events',
    'simulatedMicros',
    'fingerprint',
    'options.untilMicros',
    'options.bug',
    'options.strict',
    'plan.settings',
    'plan.faults',
    'violation.property',
    'violation.expected',
    'violation.seen',
    'violation.eventIndex',
    'violation.atMicros',
    'violation.nodes',
  ];
  it.each(fields)('%s is missing', (field) => {
    const [last, ...parents] = field.split('.').toReversed();
    const content = edited((whole) => {
      const owner = parents.reduceRight((object, name) => object[name], whole);
      delete owner[last!];
    });
    expect(errorFor(content)).toContain(`FILE is invalid: ${field} is missing; expected `);
  });

  const mistyped: [string, (content: any) => void, string][] = [
    ['a numeric seed', (c) => (c.seed = 8812), 'seed is 8812; expected a string'],
    [
      'a time that is a string',
      (c) => (c.options.untilMicros = '60s'),
      'options.untilMicros is "60s"; expected an integer >= 0',
    ],
    [
      'a negative event index',
      (c) => (c.violation.eventIndex = -1),
      'violation.eventIndex is -1; expected an integer >= 0',
    ],
    ['a fractional number of events', (c) => (c.events = 1.5), 'events is 1.5; expected an integer >= 0'],
    ['a boolean instead of a bug', (c) => (c.options.bug = false), 'options.bug is false; expected a string or null'],
    [
      'a string instead of a boolean',
      (c) => (c.options.strict = 'no'),
      'options.strict is "no"; expected true or false',
    ],
    ['a short fingerprint', (c) => (c.fingerprint = 'abc'), 'fingerprint is "abc"; expected 16 hexadecimal digits'],
    [
      'a number instead of a node name',
      (c) => (c.violation.nodes = ['n1', 2]),
      'violation.nodes[1] is 2; expected a string',
    ],
    ['an object instead of a list', (c) => (c.nodeNames = {}), 'nodeNames is {}; expected a list'],
    [
      'an unknown field',
      (c) => (c.options.untill = 5),
      'options.untill is not a known field; expected one of untilMicros, bug, strict',
    ],
  ];
  it.each(mistyped)('%s', (_what, change, expected) => {
    expect(errorFor(edited(change))).toBe(`FILE is invalid: ${expected}`);
  });
});

describe('faults in a failure file', () => {
  /** Returns a valid fault with all its fields. */
  function makeFault({ kind, fields, isMomentary }: FaultDefinition): object {
    const lasting = isMomentary === true ? {} : { until: 9 };
    return { kind, at: 1, ...lasting, ...Object.fromEntries(fields.map((field) => [field.name, sample(field)])) };
  }

  const definitions = FAULT_DEFINITIONS.map((definition) => [definition.kind, definition] as const);
  it.each(definitions)('of kind %s survive a round trip', (_kind, definition) => {
    const fault = makeFault(definition) as Fault;
    const file = writeFailureFile(directory, { ...failure, plan: { settings: {}, faults: [fault] } });
    expect(readFailureFile(file).plan.faults).toEqual([fault]);
  });

  const withRequiredFields = definitions.filter(([, { fields }]) =>
    fields.some((field) => field.default === undefined),
  );
  it.each(withRequiredFields)('of kind %s are rejected without their fields', (kind) => {
    expect(errorFor(edited((content) => (content.plan.faults = [{ kind, at: 1 }])))).toMatch(
      /^FILE is invalid: plan\.faults\[0\]\.\w+ is missing; expected /,
    );
  });

  const wrong: [string, unknown, string | RegExp][] = [
    ['no kind', { at: 1 }, /plan\.faults\[0\]\.kind is missing; expected one of/],
    ['a number instead of an object', 7, /plan\.faults\[0\] is 7; expected an object/],
    [
      'an end before the start',
      { kind: 'crash', at: 10, until: 5, nodes: [0] },
      'plan.faults[0].until is 5; expected at least 10 (its "at")',
    ],
    [
      'a probability above 100%',
      { kind: 'loss', at: 1, ppm: 1_000_001 },
      'plan.faults[0].ppm is 1000001; expected an integer from 0 to 1000000',
    ],
    [
      'an invalid target',
      { kind: 'crash', at: 1, nodes: [-1] },
      'plan.faults[0].nodes[0] is -1; expected a node id or a role',
    ],
    [
      'a misspelled field',
      { kind: 'crash', at: 1, nodes: [0], untill: 5 },
      'plan.faults[0].untill is not a known field; did you mean until?',
    ],
  ];
  it.each(wrong)('are rejected with %s', (_what, fault, expected) => {
    const said = errorFor(edited((content) => (content.plan.faults = [fault])));
    if (typeof expected === 'string') expect(said).toBe(`FILE is invalid: ${expected}`);
    else expect(said).toMatch(expected);
  });
});

describe('scenario-specific parts of a plan', () => {
  const check = (change: (plan: any) => void, scenario: Scenario = tokenRing): void => {
    const file = path.join(directory, 'given.json');
    fs.writeFileSync(
      file,
      edited((content) => change(content.plan)),
    );
    adaptFailure(scenario, readFailureFile(file));
  };
  const extension = {
    faultKinds: [{ kind: 'meteor', family: 'load', summary: '', source: '', fields: [NODES_FIELD] }],
    planFields: { orbit: s.count },
    rules: [],
  } satisfies Extension;
  const extended = { ...tokenRing, extension };
  const meteor = { kind: 'meteor', at: 1, nodes: [0] };

  it('are rejected if the scenario has no such field or fault kind', () => {
    expect(() => check((plan) => (plan.orbit = 1))).toThrow(
      /^plan\.orbit is not a known field; expected one of settings, /,
    );
    expect(() => check((plan) => (plan.faults = [meteor]))).toThrow(
      /plan\.faults\[0\]\.kind is "meteor"; expected one of isolation, .*, crash, /,
    );
  });

  it("are validated by the scenario's extension", () => {
    check((plan) => Object.assign(plan, { orbit: 1, faults: [meteor] }), extended);
    expect(() => check((plan) => (plan.orbit = 'low'), extended)).toThrow('plan.orbit is "low"; expected an integer');
    expect(() => check((plan) => (plan.faults = [{ ...meteor, nodes: 0 }]), extended)).toThrow(
      'plan.faults[0].nodes is 0; expected a list',
    );
  });
});

describe('another failure at the same seed', () => {
  const otherRun = (): Failure => ({ ...failure, fingerprint: '0'.repeat(16) });

  it('gets a numbered file, even if it breaks the same check or has the same events', () => {
    const violations = [{ property: 'other' }, { seen: 'other' }].map((each) => ({ ...failure.violation, ...each }));
    const all = [failure, otherRun(), ...violations.map((violation) => ({ ...failure, violation }))];
    const files = all.map((each) => writeFailureFile(directory, each));
    expect(files.map((file) => file.split('D1').at(-1))).toEqual(['.json', '.2.json', '.3.json', '.4.json']);
    expect(all.map((each) => writeFailureFile(directory, each))).toEqual(files);
  });

  it("does not take the name of a shrunk file's missing original", () => {
    writeShrunkFailure(path.join(directory, failureFileName(failure)), failure);
    expect(writeFailureFile(directory, otherRun())).toMatch(/\.2\.json$/);
  });

  it('does not replace a shrunk file, even if their originals are the same run', () => {
    const original = writeFailureFile(directory, failure);
    const first = writeShrunkFailure(original, failure);
    expect(writeShrunkFailure(original, otherRun())).toMatch(/\.2\.small\.json$/);
    expect(readFailureFile(first).fingerprint).toBe(failure.fingerprint);
  });
});
