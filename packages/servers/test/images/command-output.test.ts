import { expect, it } from 'vitest';
import { describeOutput, describeWait } from '../../src/images/command-output.ts';
import { describeMissingText } from '../../src/images/migration.ts';

it('stops waiting for `stopAfter` after five minutes', () => {
  expect(describeMissingText('ready', 299)).toBeUndefined();
  expect(describeMissingText('ready', 300)).toContain('has not printed "ready" in 300 s');
});

it('shows what a service printed instead of `stopAfter`', () => {
  expect(describeWait('ready', 'a\nb\nc\nReady\n')).toMatch(/"ready".*printed:\n.* b\n.* c\n.* Ready$/);
  expect(describeWait('ready', '')).toContain('has printed nothing');
});

it.each([
  ['{"level":50,"err":{"message":"no \\"item\\"","stack":"at a"},"msg":"failed"}', 'failed: no "item"'],
  ['{"level":"error","message":"failed","file":"2.sql"}', 'failed {"file":"2.sql"}'],
  ['{"event":"failed"}', '{"event":"failed"}'],
  ["{ SENDER: [ 'Required' ] }", "{ SENDER: [ 'Required' ] }"],
  ['Error: no item', 'Error: no item'],
])('shows the error %s without the routine lines around it', (line, shown) => {
  const routine = '{"level":30,"msg":"runs"}\n{"event":"step"}\n{ "level": "info" }\n'.repeat(20);
  expect(describeOutput(`${routine}${line}\n${routine}`)).toBe(` Its output, without routine log lines:\n  | ${shown}`);
  expect(describeOutput(routine)).toContain('"runs"');
});

it('shows the first and the last 15 lines of a long output', () => {
  const numbers = Array.from({ length: 31 }, (_, at) => String(at));
  const shown = (lines: string[]): string[] => describeOutput(lines.join('\n')).split('\n  | ');
  expect(shown(numbers.slice(1))).toEqual([' Its output:', ...numbers.slice(1)]);
  expect(shown(numbers)).toEqual([' Its output:', ...numbers.with(15, '…')]);
  expect(describeOutput('\n')).toBe('');
});

it('shows the paths of the original files instead of their copies', () => {
  expect(describeOutput('at /tmp/barksim-server-1-abcdef/copy/files/app/a.js')).toBe(' Its output:\n  | at /app/a.js');
});
