import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { checkReplaceable, replaceFile } from '../../src/record/saved-files.ts';
import { projectWith } from '../support/project-folder.ts';

const read = (file: string): string => fs.readFileSync(file, 'utf8');

it.each([
  ['service.har', '{\n  "log": 1\n}\n'],
  ['service.documents.json', '{}\n'],
  ['service.sql', 'insert into item values (1);\n'],
])('replaces %s only if it was generated and is unedited', (name, text) => {
  const file = path.join(projectWith(), name);
  replaceFile(file, text);
  if (!name.endsWith('.sql')) expect(JSON.parse(read(file))).toMatchObject(JSON.parse(text));
  expect(() => checkReplaceable([file])).not.toThrow();
  for (const own of [`${read(file)} `, text]) {
    fs.writeFileSync(file, own);
    expect(() => checkReplaceable([file])).toThrow('rename or delete it');
  }
});

it('keeps an earlier recording that the user renamed using the process id', () => {
  const renamed = `service.sql.${process.pid}`;
  const folder = projectWith({ [renamed]: 'mine' });
  replaceFile(path.join(folder, 'service.sql'), '');
  expect(read(path.join(folder, renamed))).toBe('mine');
});
