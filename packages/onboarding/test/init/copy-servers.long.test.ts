/** Tests copying from real database servers. `record` provides the server, so the copy runs as its command. */
import { expect, it } from 'vitest';
import { linkPackages } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support files have no package entry point
import { needMongo, needMysql, needPostgres } from '../../../servers/test/installed-servers.ts';
import { createProject, record, write, writeScenario } from '../support/shop-project.ts';

const SQL = "create table users (id serial primary key, name text); insert into users (name) values ('O''Néil;😀');";
const DOCUMENTS = `{ "users": [{ "_id": { "$numberLong": "9007199254740993" }, "name": "O'Néil;😀" }] }`;

/** Returns the preview and the saved file. */
async function copy(url: string): Promise<{ preview: string; text: string }> {
  const { stdout } = await record(`
    import fs from 'node:fs';
    import { copyDatabase } from '${new URL('../../dist/init/copy-database.js', import.meta.url)}';
    const project = { directory: process.cwd() };
    const terminal = { canAsk: true, width: 120, print: console.log, printRows() {} };
    const file = await copyDatabase({ terminal, project, consent: { confirms: () => true } }, project, '${url}');
    console.log('<file>' + fs.readFileSync(file) + '<file>');`);
  const [preview = '', text = ''] = stdout.split('<file>');
  return { preview, text };
}

it.for([
  ['postgres://postgres@db/shop', needPostgres, 'postgresServer', 'sql', SQL],
  ['mysql://ann:secret@db/shop', needMysql, 'mysqlServer', 'sql', SQL],
  ['mongodb://db/shop', needMongo, 'mongoServer', 'documents', DOCUMENTS],
] as const)('copies %s to a file that restores the same rows', async (row, context) => {
  const [url, need, create, option, data] = row;
  need(context);
  createProject();
  linkPackages(['mongodb']);
  const file = option === 'sql' ? 'data.sql' : 'data.json';
  writeScenario(`db: ${create}({ database: 'shop', ${option}: '${file}' })`);
  write(file, data);
  const { preview, text } = await copy(url);
  expect(preview).toMatch(/users {2}1 .*Néil;😀/);
  // Remove the triggers that `record` adds, since a development database wouldn't have them.
  write(file, text.replaceAll(/^(?:CREATE|ALTER) .*TRIGGER "?!?barksim[^;]*;|^DELIMITER ;;[^]*?^DELIMITER ;$/gm, ''));
  expect((await copy(url)).preview).toBe(preview);
});
