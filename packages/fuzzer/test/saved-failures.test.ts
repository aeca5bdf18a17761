import fs from 'node:fs';
import path from 'node:path';
import { failureOf, runSeed, STATE_MACHINE, type Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { workingDirectory, writeProject } from '../../../testing/test-kit.ts';
import { replaceFailureFile, writeFailureFile } from '../src/failure/failure-file.ts';
import { rejectUntrustedStrings } from '../src/failure/untrusted-strings.ts';
import { temporaryName } from '../src/failure/atomic-file.ts';
import { findSavedFailures, findUnshrunkFailures, groupSavedFailures } from '../src/failure/saved-failures.ts';
import { tokenRing } from './support/token-ring.mjs';

const failure = failureOf(tokenRing, runSeed(tokenRing, '2', { bug: 'D1' }))!;

function save(name: string, scenario: string, bug: string | null = null): string {
  const file = path.join(workingDirectory(), name);
  fs.renameSync(
    writeFailureFile(workingDirectory(), { ...failure, scenario, options: { ...failure.options, bug } }),
    file,
  );
  return file;
}

it('finds shrunk failures and unreadable files, but skips failures caused by known bugs', () => {
  const directory = workingDirectory();
  save('a.json', 'shop');
  save('planted.small.json', 'shop', 'D1');
  const shrunk = save('a.small.json', 'shop');
  const unshrunk = save('b.json', 'shop');
  const other = save('c.small.json', 'bank');
  writeProject({ 'cut.small.json': '{', 'notes.txt': '' });
  expect(findSavedFailures(directory, 'shop')).toEqual([shrunk, path.join(directory, 'cut.small.json')]);
  expect(findUnshrunkFailures(directory, 'shop')).toEqual([unshrunk]);
  expect(Object.fromEntries(groupSavedFailures(directory))).toEqual({ shop: [shrunk], bank: [other] });
  expect(findSavedFailures(path.join(directory, 'missing'), 'shop')).toEqual([]);
});

it.each(['charged-twice.json', 'charged-twice'])(
  'finds a shrunk failure that was moved to %s, even if damaged',
  (name) => {
    const folder = path.join(workingDirectory(), 'shop');
    const shrunk = { ...failure, options: { ...failure.options, bug: null }, foundIn: { events: 100 } };
    const file = replaceFailureFile(path.join(folder, name), shrunk);
    fs.copyFileSync(file, temporaryName(file)!);
    expect(findSavedFailures(workingDirectory(), failure.scenario)).toEqual([file]);
    expect(findUnshrunkFailures(workingDirectory(), failure.scenario)).toEqual([]);
    fs.appendFileSync(file, '>>>>>>> a merge conflict');
    expect(findSavedFailures(workingDirectory(), failure.scenario)).toEqual([file]);
  },
);

describe('the settings in a failure file', () => {
  function load(settings: object, isUnconfined = true): void {
    const scenario: Scenario = {
      ...tokenRing,
      draw: () => ({ settings: { levels: ['strict'], size: 3 }, faults: [] }),
      simplifications: [(plan) => ({ ...plan, settings: { levels: ['simple'] } })],
      build: () =>
        ({ nodes: [{ program: {} }, { program: { nodeKind: { ...STATE_MACHINE, isUnconfined } } }] }) as never,
    };
    rejectUntrustedStrings(scenario, { ...failure, plan: { settings, faults: [] } });
  }

  it.each([{ size: 99 }, { size: null }, { levels: ['simple', 'strict'] }])('may be %j', (settings) => {
    expect(() => load(settings)).not.toThrow();
  });

  it.each([
    [{ levels: ['drop table'] }, 'settings.levels[] = "drop table"'],
    [{ size: 'strict' }, 'settings.size = "strict"'],
    [{ 'drop table': 1 }, 'settings["drop table"]'],
  ])('may be %j only without a real server', (settings, text) => {
    expect(() => load(settings)).toThrow(`the scenario never generates ${text},`);
    expect(() => load(settings, false)).not.toThrow();
  });
});
