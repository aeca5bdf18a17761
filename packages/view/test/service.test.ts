import { formatJson, type RunCall } from '@barksim/debugger';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { filesOfFocus, readSources } from '../src/html/read-sources.ts';
import { callsAt, splitAtDifference } from '../src/page/service/activity.ts';

describe('a formatted body', () => {
  it('preserves numbers, keys and strings exactly as sent', () => {
    const items = String.raw`[{"name":"a,\"b\":{"},{"name":"a longer name"}]`;
    const sent = `{"id":12345678901234567890,"id":1.0,"items":${items},"no":{}}`;
    expect(formatJson(sent)).toBe(String.raw`{
  "id": 12345678901234567890,
  "id": 1.0,
  "items": [
    {"name": "a,\"b\":{"},
    {"name": "a longer name"}
  ],
  "no": {}
}`);
  });

  it.each(['{"cut":[1,', 'plain text', ''])('is unchanged if it is not JSON: %j', (text) => {
    expect(formatJson(text)).toBe(text);
  });
});

it.each([
  ['abcdef', 'abXef', ['ab', 'cd', 'ef']],
  ['aaaa', 'aa', ['aa', 'aa', '']],
  ['aa', 'aaaa', ['aa', '', '']],
])('diffs %j against %j as %j', (text, other, parts) => {
  expect(splitAtDifference(text, other)).toEqual(parts);
});

it('an event prefers the call in its heading to other calls that start in it', () => {
  const calls = [
    { id: 'c1', title: 'POST /reserve', start: { eventIndex: 1 }, arrival: { eventIndex: 2 } },
    { id: 'c2', title: 'GET /ping', start: { eventIndex: 2 } },
  ] as RunCall[];
  expect(callsAt(calls, 2, [{ text: 'test calls service', call: 'c1' }])).toEqual(calls);
});

it("a page embeds the user's code but no dependencies or settings, even through a symlink", () => {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-sources-'));
  onTestFinished(() => fs.rmSync(directory, { recursive: true }));
  const at = (name: string): string => path.join(directory, name);
  fs.mkdirSync(at('node_modules'));
  const files = ['shop.ts', '.env', '.env.js', 'key.pem', 'node_modules/pg.js'].map(at);
  for (const file of files) fs.writeFileSync(file, 'text');
  fs.symlinkSync(at('.env'), at('link.js'));
  const sources = readSources([...files, at('link.js'), at('missing.js')], (text) => `masked ${text}`);
  expect(sources).toEqual([{ file: at('shop.ts'), text: 'masked text' }]);
});

it.each(['../other/secret.ts', 'src/../../secret.ts', '/home/secret.ts'])(
  'a focus cannot cause %s to be embedded in a page',
  (file) => {
    const at = (named: string) => ({ eventIndex: 1, node: 'n1', place: { file: named, line: 1 } });
    expect(filesOfFocus({ lines: [], nodes: [], focus: at(file) })).toEqual([]);
  },
);
