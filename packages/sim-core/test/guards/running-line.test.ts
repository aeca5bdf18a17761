import fs from 'node:fs';
import { expect, it, vi } from 'vitest';
import { runSeed, type TraceLine } from '../../src/index.ts';
import { placeOfCaller } from '../../src/internal.ts';
import { note, inbox, scenarioOf } from '../support/inbox-worlds.ts';

it('names the line of the node that sends, and no line of the engine or of the code that starts the run', () => {
  const sender = inbox({ start: (host) => host.send(1, note('hello')) });
  // A function of this file would itself be the innermost line.
  const peek = vi.fn<(line: TraceLine) => unknown>(placeOfCaller);
  runSeed(scenarioOf({ programs: [sender, inbox()] }), '1', { strict: true, peek });
  const placeAt = (kind: string): any =>
    peek.mock.results[peek.mock.calls.findIndex(([line]) => line.kind === kind)]!.value;

  const { file, line } = placeAt('send');
  expect(file).toBe('test/guards/running-line.test.ts');
  expect(fs.readFileSync(file, 'utf8').split('\n')[line - 1]).toContain("note('hello')");
  expect(placeAt('boot')).toBeUndefined();
  expect(placeAt('message')).toBeUndefined();
});
