import fs from 'node:fs';
import { runSeed, SECOND, type SourcePlace, type TraceLine } from '@barksim/sim-core';
import { placeOfCaller } from '@barksim/sim-core/internal';
import { expect, it, vi } from 'vitest';
import { findScenario } from '../src/index.ts';

it('each message of the built-in Raft comes from a line of its TypeScript sources', () => {
  // A function of this file would itself be the innermost line.
  const peek = vi.fn<(line: TraceLine) => SourcePlace | undefined>(placeOfCaller);
  runSeed(findScenario('raft/steady')!, '0', { untilMicros: SECOND / 2, peek });
  const places = peek.mock.calls.flatMap(([{ kind, type }], at) =>
    kind === 'send' && type === 'append-entries' ? [peek.mock.results[at]!.value as SourcePlace] : [],
  );
  expect(places.length).toBeGreaterThan(0);
  for (const { file, line } of places) {
    expect(file).toMatch(/^\.\.\/barkfs-nodes\/src\/raft\/.*\.ts$/);
    expect(fs.readFileSync(file, 'utf8').split('\n')[line - 1]).toContain('send');
  }
});
