import path from 'node:path';
import { expect, it } from 'vitest';
import { readConfigTemplates, readSettings, readTestSettings } from '../../src/repository/settings.ts';
import { projectWith } from '../support/project-folder.ts';

it("prefers a package's variables to those of its repository", () => {
  const root = projectWith({
    '.git/HEAD': '',
    '.env.example': 'A=far\nB=far',
    'api/.env.example': 'A=near',
    '.env.test': 'C=far\nD=$C',
    'api/.env.test': 'C=near',
  });
  expect(readSettings(path.join(root, 'api')).env).toEqual({ A: 'near', B: 'far' });
  expect(readTestSettings(path.join(root, 'api'))).toEqual({ C: 'near', D: 'near' });
});

it('expands a reference to a password with `$&`', () => {
  const root = projectWith({ '.env.example': 'PASSWORD=pa$&ss\nAPI_URL=http://app:${PASSWORD}@localhost/' });
  expect(readSettings(root).env['API_URL']).toBe('http://app:pa$&ss@localhost/');
});

it.each([
  ['.env.example', { '.env.a.example': 'A=postgres', '.env.example': 'A=1' }],
  ['.env.b.example', { '.env.a.example': 'A=mysql', '.env.b.example': 'A=postgres' }],
  ['.env.workstation.example', { '.env.prod.example': 'A=postgres', '.env.workstation.example': 'A=1' }],
])('chooses the template %s among %j', (name, files) => {
  expect(readSettings(projectWith(files)).files.map((file) => path.basename(file))).toEqual([name]);
});

it.each([
  ['api', { worker: '.', api: '.' }],
  ['worker', { api: './other', worker: { context: '.' } }],
  ['my-app', { db: undefined, 'my-app': undefined }],
  [undefined, { db: undefined }],
])('takes the variables of the compose service %s, among the builds %j', (chosen, builds) => {
  const services = Object.entries(builds).map(([name, build]) => [
    name,
    { build, environment: { NAME: name, EMPTY: null } },
  ]);
  const { env, files } = readSettings(projectWith({ 'compose.yml': { services: Object.fromEntries(services) } }));
  expect(env).toEqual({ NAME: chosen });
  expect(files).toHaveLength(chosen === undefined ? 0 : 1);
});

it('finds the SQL that a compose file gives a database', () => {
  const mount = (name: string): string => `./${name}:/docker-entrypoint-initdb.d/${name}`;
  const services = {
    other: { image: 'mongo', volumes: [mount('a.sql')] },
    db: { image: 'postgres:17', volumes: ['a.sql', 'a.sh', 'sql', 'shell'].map(mount) },
  };
  const root = projectWith({ 'compose.yml': { services }, 'a.sql': '', 'a.sh': '', 'sql/1.sql': '', 'shell/1.sh': '' });
  expect(readSettings(root).initialSql.map((file) => path.relative(root, file))).toEqual(['a.sql', 'sql']);
});

it('finds the config templates that nobody has copied', () => {
  const root = projectWith({
    'config.example.json': '{}',
    'knexfile.js.dist': '',
    'knexfile.js': '',
    'data.sample.json': '',
  });
  expect(readConfigTemplates(root)).toEqual([['config.json', '{}']]);
});
