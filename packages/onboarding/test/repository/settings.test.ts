import path from 'node:path';
import { expect, it } from 'vitest';
import { readSettings, readTestSettings } from '../../src/repository/settings.ts';
import { projectWith } from '../support/project-folder.ts';

it("prefers a package's variables over the repository's", () => {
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
