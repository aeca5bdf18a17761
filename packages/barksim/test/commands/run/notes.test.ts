/** Tests the `--notes` option. */
import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { SLOW, workingDirectory } from '../../../../../testing/test-kit.ts';
import { barksim } from '../../support/run-barksim.ts';

/** Returns the lines before the report. */
async function notesOf(...args: string[]): Promise<string> {
  const { status, stdout } = await barksim(args);
  expect(status).toBe(1);
  return stdout.slice(0, stdout.search(/^Violated:/m));
}

it('prints the same lines for a run and for its replay', async () => {
  const out = workingDirectory();
  const program = path.join(out, 'app.mjs');
  fs.writeFileSync(program, `console.log('ready'); setTimeout(() => process.exit(1), 10);`);
  const notes = await notesOf('run', `app=${program}`, '--seed', 'no-faults', '--notes', '--out', out);
  const file = path.join(
    out,
    fs.readdirSync(out).find((name) => name.endsWith('.json'))!,
  );
  expect(notes).toMatch(/ app +ready/);
  expect(await notesOf('replay', file, '--notes', '--programs', `app=${program}`)).toBe(notes);
  expect(await notesOf('replay', file, '--programs', `app=${program}`)).toBe('');
});

it("prints the state machines' key decisions", SLOW, async () => {
  const { stdout } = await barksim(['run', 'raft/steady', '--until', '1200ms', '--notes']);
  expect(stdout).toMatch(/^ +[\d.]+s {2}n\d +becomes leader of term \d/m);
});
