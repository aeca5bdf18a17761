import fs from 'node:fs';
import { describe, expect, it } from 'vitest';
import { findOracle, skipForMissingOracle } from '../../../testing/test-kit.ts';
import { checkFile } from '../src/index.ts';

interface KnownHistory {
  readonly file: string;
  readonly model?: string;
  readonly checker?: string;
  readonly linearizable?: boolean;
  readonly valid?: boolean;
}

function modelOf({ model = '', checker = '' }: KnownHistory): string {
  if (checker !== '') return checker.replace(/^(elle|jepsen) /, '').replace(/ .*$/, '');
  if (model.includes('cas-register')) return 'cas-register';
  return /key-?value|kv/.test(model) ? 'key-value' : model;
}

describe.each(['porcupine', 'knossos', 'elle'])('%s histories with known verdicts', (folder) => {
  const found = findOracle(folder);
  const read = (file: string): string => fs.readFileSync(`${found}/${file}`, 'utf8');
  const histories: KnownHistory[] = found === undefined ? [] : JSON.parse(read('verdicts.json')).histories;
  const unique = [...new Map(histories.map((history) => [history.file, history])).values()];

  it('exist', (context) => {
    if (found === undefined) skipForMissingOracle(context);
    expect(unique.length).toBeGreaterThan(0);
  });

  it.each(unique)('$file gets the known verdict, with or without an explicit model', (history) => {
    const { file, linearizable, valid } = history;
    const content = read(file);
    for (const report of [checkFile(content), checkFile(content, { model: modelOf(history) })]) {
      expect(report.verdict).toBe((linearizable ?? valid) === true ? 'ok' : 'violation');
      expect(report.witness.length > 0).toBe(report.verdict === 'violation');
    }
  });
});
