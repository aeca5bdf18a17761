import fs from 'node:fs';
import { describe, expect, it } from 'vitest';
import { findOracle, skipEvenInCi } from '../../../testing/test-kit.ts';
import { isolationLevels } from '../src/transactions/isolation-levels.ts';
import { readSessions } from '../src/readers/sessions.ts';

interface Case {
  readonly id: string;
  readonly expected: Readonly<Record<string, boolean>>;
  readonly sessions: unknown;
  readonly serializableBruteForce: boolean;
}

const LEVEL_OF: Readonly<Record<string, string>> = {
  CommittedRead: 'read committed',
  RepeatableRead: 'repeatable read',
  AtomicRead: 'read atomic',
  Causal: 'causal',
  Prefix: 'prefix',
  SnapshotIsolation: 'snapshot isolation',
  Serializable: 'serializable',
};

/** dbcop's tests are written in Rust. This JSON translation isn't published anywhere, so it can't be downloaded. */
const file = findOracle('elle/isolation-cases.json');
const cases: Case[] = file === undefined ? [] : JSON.parse(fs.readFileSync(file, 'utf8')).cases;

describe('isolation levels of dbcop cases', () => {
  it('exist', (context) => {
    if (file === undefined) skipEvenInCi(context, 'test cases of dbcop', 'see "Outside oracles" in CONTRIBUTING.md');
    expect(cases.length).toBeGreaterThan(0);
  });

  it.each(cases)('$id satisfies exactly the expected levels', ({ expected, sessions, serializableBruteForce }) => {
    const verdicts = isolationLevels(readSessions({ sessions }));
    const holds = Object.fromEntries(verdicts.map(({ level, holds }) => [level, holds]));
    const known = Object.entries(expected).map(([level, isExpected]) => [LEVEL_OF[level]!, isExpected ? 'yes' : 'no']);
    expect(known.map(([level]) => [level, holds[level!]])).toEqual(known);
    expect(holds['serializable']).toBe(serializableBruteForce === true ? 'yes' : 'no');
    const explanations = verdicts
      .filter((verdict) => verdict.holds === 'no')
      .map(({ witness }) => witness?.explanation);
    expect(
      explanations.filter((explanation) => explanation === undefined || explanation.includes('undefined')),
    ).toEqual([]);
  });
});
