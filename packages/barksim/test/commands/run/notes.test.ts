/** The option `--notes`. */
import fs from 'node:fs';
import path from 'node:path';
import { scenarios } from '@barksim/scenarios';
import { expect, it } from 'vitest';
import { sampled, SLOW, workingDirectory } from '../../../../../test-kit.ts';
import { barksim } from '../../support/run-barksim.ts';

/** Returns the lines before the report. */
async function notesOf(...args: string[]): Promise<string> {
  const { status, stdout } = await barksim(args);
  expect(status).toBe(1);
  return stdout.slice(0, stdout.search(/^Violation/m));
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

/** Returns what the nodes of a passing run do, without times and faults. */
async function sentencesOf(...args: string[]): Promise<string[]> {
  const { stdout } = await barksim(['run', ...args, '--notes', '--out', workingDirectory()]);
  return [...stdout.matchAll(/^ +[\d.]+s {2}(?!fault |heal )(\w+) +(.*(?:\n {24}.*)*)/gm)].map(
    ([, node, text]) => `${node} ${text!.replaceAll(/\s+/g, ' ')}`,
  );
}

it.each(
  sampled(
    scenarios.map(({ name }) => name),
    1,
  ),
)('tells what the nodes of %s do', async (name) => {
  // The programs of an incident are small, and may say nothing for long.
  const sentences = await sentencesOf(name, ...(name.startsWith('incident/') ? [] : ['--until', '1200ms']));
  expect(sentences).not.toEqual([]);
  expect(sentences.join('\n')).not.toMatch(/undefined|\bnode \d/);
});

it('tells of the two primaries of barkfs/clock-drift', SLOW, async () => {
  expect((await sentencesOf('barkfs/clock-drift', '--until', '5500ms')).join('\n')).toMatch(
    /cs\d is one of two primaries of chunk \d+: cs\d still trusts its lease/,
  );
});

it('tells the tour of BarkFS from its partition to the repair of a corrupt replica', SLOW, async () => {
  const steps = [
    'writes 1536 bytes',
    'becomes primary',
    'declares cs\\d dead',
    'copies chunk',
    'two primaries',
    'deletes its replica',
    'becomes leader of term 2',
    'corrupt',
    'copies chunk',
    'has read the whole file',
  ];
  expect((await sentencesOf('barkfs/tour')).join('\n')).toMatch(new RegExp(steps.join('.*'), 's'));
});
