/** Tests the prompt about tables and seed data, and how its answers are parsed. */
import { expect, it } from 'vitest';
import { askForData, readAnswer } from '../../src/init/starting-data.ts';
import { prismaFiles } from '../support/drafts.ts';
import { FakeTerminal } from '../support/fake-terminal.ts';
import { packageWith } from '../support/project-folder.ts';

it.each([
  ['a.sql db/migrations', { sql: ['a.sql', 'db/migrations'] }],
  ['a.sql into app.db', { sql: ['a.sql'], file: expect.stringMatching(/app\.db$/) }],
  ['a.sql && b && c', { migrate: { sql: 'a.sql', command: 'b && c' } }],
  ['psql -f a.sql', { migrate: { command: 'psql -f a.sql' } }],
  ['cd db && npm run up', { migrate: { command: 'npm run up', cwd: 'db' } }],
])('reads the answer %s', (answer, schema) => {
  const service = packageWith({}, 'a.sql', 'db/migrations/1.sql');
  expect(readAnswer(answer, service, service.directory)).toMatchObject(schema);
});

it.each([
  ['b.sql', 'cannot find b.sql'],
  ['a.sql a.sql && b', 'expected one file or folder'],
  ['postgres://ann:secret@localhost/shop', "expected --data 'copy URL'"],
  ['a\nb', 'expected one line'],
])('refuses the answer %j', (answer, message) => {
  const service = packageWith({}, 'a.sql');
  expect(() => readAnswer(answer, service, service.directory)).toThrow(message);
});

it("lists a script's hooks and the scripts it calls", () => {
  const scripts = { premigrate: 'a', migrate: 'yarn orm up', orm: 'run-s db:*', 'db:a': 'b', postorm: 'c', lint: 'd' };
  const service = packageWith({ scripts });
  const [command] = readAnswer('npm run migrate', service, service.directory).commands!;
  expect(command!.scripts.map(([name]) => name)).toEqual(['premigrate', 'migrate', 'orm', 'postorm', 'db:a']);
});

it("suggests Prisma's schema and seed command, and returns what the user types", async () => {
  const service = packageWith({ prisma: { seed: 'node seed.js' } }, prismaFiles('5.0.0', 'sqlite'));
  const terminal = new FakeTerminal(['none']);
  expect(await askForData(terminal, service, service)).toBe('none');
  expect(terminal.stderr).toContain('prisma/schema.prisma && node seed.js');
});
