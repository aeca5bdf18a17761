import { expect, it } from 'vitest';
import type { FaultField } from '@barksim/sim-core';
import { faultDefaultText, faultRangeText } from '../../../src/commands/list/fault-fields.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';

it('--json lists the scenarios and their bugs', async () => {
  const { scenarios } = parsed(await barksim(['list', '--json']));
  const swarm = scenarios.find((scenario: { name: string }) => scenario.name === 'raft/swarm');
  expect(Object.keys(swarm)).toEqual([
    'name',
    'file',
    'summary',
    'description',
    'durationMicros',
    'bugs',
    'expectedCoverage',
  ]);
  expect(swarm.bugs[0]).toMatchObject({
    id: expect.any(String),
    summary: expect.any(String),
    expectedProperties: expect.any(Array),
  });
});

it('--json lists the kinds of faults with their parameters, units and defaults', async () => {
  const { faults } = parsed(await barksim(['list', '--faults', '--json']));
  const loss = faults.find((fault: { name: string }) => fault.name === 'loss');
  expect(loss).toMatchObject({
    family: 'links',
    lasts: true,
    summary: expect.any(String),
    source: expect.any(String),
  });
  expect(loss.parameters.map((parameter: { name: string }) => parameter.name)).toEqual([
    'ppm',
    'burstPpm',
    'from',
    'to',
  ]);
  expect(loss.parameters[0]).toMatchObject({
    type: 'ppm',
    unit: 'parts per million',
    range: '0 to 1,000,000 parts per million',
    required: true,
  });
  expect(loss.parameters[2]).toMatchObject({ type: 'targets', unit: null, required: false, default: null });
});

it('says that a project has no scenarios, and counts the built-in ones by family', async () => {
  const { scenarios } = parsed(await barksim(['list', '--json']));
  const rafts = scenarios.filter(({ name }: { name: string }) => name.startsWith('raft/'));
  const { stdout } = await barksim(['list']);
  expect(stdout).toMatch(/^This project has no scenarios\./);
  expect(stdout).toContain(`Built-in scenarios: raft (${rafts.length}), `);
});

it('--built-in prints a paragraph for each family and one for the known bugs', async () => {
  const { stdout } = await barksim(['list', '--built-in']);
  expect(stdout.split('\n\n').map((text) => /\w+/.exec(text)![0])).toEqual(['raft', 'barkfs', 'incident', 'Known']);
  expect(stdout).toMatch(/^raft\/swarm \(10\.0s\)\n( {2}.*\n)+? {2}known bugs: \d+ of the raft bugs below$/m);
  expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(/ E1 [^;]* replaces adoptTerm; violates raft\//);
});

it("--faults shows each field's range and default", async () => {
  const text = (await barksim(['list', '--faults'])).stdout.replaceAll(/\s+/g, ' ');
  expect(text).toMatch(/ loss: [^:]* ppm: (?!whether)[^:]*\(0 to 1,000,000 parts per million; required\)/);
  expect(text).not.toContain('undefined');
});

it.each([
  [{ type: 'signed-ppm', default: 2_000 }, '-1,000,000 to 1,000,000 parts per million; default 2,000'],
  [{ type: 'micros', default: null }, '0 or more microseconds; optional'],
  [{ type: 'signed-micros' }, 'microseconds, positive or negative; required'],
  [{ type: 'signed-micros', min: -5, max: 5 }, '-5 to 5 microseconds; required'],
  [{ type: 'text', default: '' }, 'string; default: any'],
  [{ type: 'choice', choices: ['a', 'b'], default: 'b' }, 'a, b; default b'],
])('describes the field %j', (given, text) => {
  const field = given as FaultField;
  expect(`${faultRangeText(field)}; ${faultDefaultText(field)}`).toBe(text);
});
