import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { sized, SLOW, workingDirectory } from '../../../../testing/test-kit.ts';
import { barksim, parsed } from '../support/run-barksim.ts';
import { FAILING, writeTinyProject } from '../support/tiny-project.ts';

beforeEach(writeTinyProject);

describe('--json prints only one object, on one line', () => {
  it('for a run that passes', async () => {
    const result = parsed(await barksim(['run', 'raft/swarm', '--seed', '8812', '--json']));
    expect(result).toMatchObject({
      scenario: 'raft/swarm',
      seed: '8812',
      bug: null,
      verdict: 'pass',
      violations: [],
      simulatedMicros: 10_000_000,
      file: null,
    });
    expect(result.fingerprint).toMatch(/^[0-9a-f]{16}$/);
    expect(result.events).toBeGreaterThan(1_000);
    expect(Object.keys(result.coverage).length).toBeGreaterThan(5);
    expect(Number.isInteger(result.wallMillis)).toBe(true);
  });

  it('for a run that fails, with the path of the failure file', async () => {
    const result = parsed(await barksim(['run', 'raft/steady', '--bug', 'e3', '--json']));
    expect(result).toMatchObject({
      verdict: 'violation',
      bug: 'E3',
      file: path.join('barksim-failures', 'raft-steady.seed-0.bug-E3.json'),
    });
    expect(Object.keys(result.violations[0])).toEqual([
      'property',
      'expected',
      'seen',
      'eventIndex',
      'atMicros',
      'nodes',
    ]);
    const file = JSON.parse(fs.readFileSync(path.join(workingDirectory(), result.file), 'utf8'));
    expect(file.violation).toEqual(result.violations[0]);
    expect(file.fingerprint).toBe(result.fingerprint);
  });

  it('for a campaign', async () => {
    const result = parsed(await barksim(['fuzz', ...FAILING, '--seeds', '3', '--no-shrink', '--json']));
    expect(result).toMatchObject({ scenario: 'ticks', seedsRun: 3, endedBy: 'seeds' });
    expect(result.failures).toHaveLength(3);
    expect(Object.keys(result.failures[0])).toEqual([
      'seed',
      'property',
      'title',
      'harm',
      'command',
      'file',
      'smallFile',
      'story',
    ]);
    for (const name of ['events', 'simulatedMicros', 'eventsPerSecond', 'wallMillis'])
      expect(Number.isInteger(result[name])).toBe(true);
    expect(result.coverage).toBeTypeOf('object');
  });

  it('for a campaign with liveness phases', SLOW, async () => {
    const result = parsed(await barksim(['fuzz', 'raft/steady', '--liveness', '--seeds', '3', '--json']));
    expect(result).toMatchObject({ seedsRun: 3, failures: [], coverage: { 'liveness/phase': 3 } });
  });

  it('for a campaign, with the number of runs in which each kind of fault fired', SLOW, async () => {
    const { faults } = parsed(await barksim(['fuzz', 'raft/leader-isolated', '--seeds', '2', '--json']));
    const [[kind, counts]] = Object.entries(faults) as [[string, object]];
    expect(kind).toMatch(/^[a-z-]+$/);
    expect(counts).toEqual({ drawn: 2, fired: 2, mattered: 2 });
  });

  it('for a replay', async () => {
    const { file, fingerprint, violations } = parsed(await barksim(['run', 'raft/steady', '--bug', 'E3', '--json']));
    const result = parsed(await barksim(['replay', file, '--json']));
    expect(result).toMatchObject({
      scenario: 'raft/steady',
      seed: '0',
      outcome: 'reproduced',
      saved: { ...violations[0], fingerprint },
      fingerprint,
      violations,
      hasDroppedRecordings: false,
      otherSeed: null,
    });
  });
});

describe('the same seed gives the same result', () => {
  it('with and without a trace', async () => {
    const first = await barksim(['run', 'raft/swarm', '--until', '1s', '--json']);
    const second = await barksim(['run', 'raft/swarm', '--until', '1s', '--json', '--trace', 'run.jsonl']);
    const { wallMillis: _one, ...left } = parsed(first);
    const { wallMillis: _other, ...right } = parsed(second);
    expect(right).toEqual(left);
  });

  it('with one and with two workers, including failure files', SLOW, async () => {
    const campaign = async (workers: number): Promise<unknown> => {
      const args = [
        'fuzz',
        'raft/swarm',
        '--bug',
        'R1',
        '--seeds',
        String(sized(10, 40)),
        '--workers',
        String(workers),
        '--no-shrink',
        '--json',
      ];
      const {
        wallMillis: _wall,
        eventsPerSecond: _rate,
        workers: _workers,
        failures,
        ...rest
      } = parsed(await barksim(args));
      const files = failures.map(({ file }: { file: string }) =>
        fs.readFileSync(path.join(workingDirectory(), file), 'utf8'),
      );
      fs.rmSync(path.join(workingDirectory(), 'barksim-failures'), { recursive: true });
      return { rest, files };
    };
    const one = await campaign(1);
    const two = await campaign(2);
    expect(two).toEqual(one);
    expect((one as { files: string[] }).files.length).toBeGreaterThan(0);
  });

  it('with and without --strict, except for the fingerprint', async () => {
    const plain = parsed(await barksim(['run', 'raft/swarm', '--until', '1s', '--json']));
    const strict = parsed(await barksim(['run', 'raft/swarm', '--until', '1s', '--json', '--strict']));
    expect(strict.strict).toBe(true);
    expect(strict.fingerprint).not.toBe(plain.fingerprint);
    expect({ ...strict, strict: false, fingerprint: '', wallMillis: 0 }).toEqual({
      ...plain,
      fingerprint: '',
      wallMillis: 0,
    });
  });
});
