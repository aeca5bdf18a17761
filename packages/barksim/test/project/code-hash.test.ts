import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import { hashCode } from '../../src/project/code-hash.ts';

const at = (name: string): string => path.join(workingDirectory(), name);
const hashOf = (root = '.'): string => hashCode(at(`${root}/app`), [at(`${root}/lab`), at(`${root}/api/main.js`)]);

describe.each(['with', 'without'])('%s Git, the code hash', (git) => {
  beforeEach(() => {
    writeProject({ 'app/a.ts': '1', 'app/.gitignore': 'tmp', 'lab/raft.go': '1', 'linked/a': '1' });
    writeProject({ 'api/package.json': '{}', 'api/main.js': '1' });
    fs.symlinkSync(at('linked'), at('app/link'), 'junction');
    if (git === 'with') execFileSync('git', ['init', '--quiet'], { cwd: at('app') });
  });

  it.each(['app/users.seed-1.json', 'app/lib/a.lua', 'app/.env', 'linked/a', 'lab/go.mod', 'api/b.js'])(
    'covers %s',
    (file) => {
      const before = hashOf();
      writeProject({ [file]: '2' });
      expect(hashOf()).not.toBe(before);
    },
  );

  it("leaves out installed packages, barksim's output, and what Git ignores", () => {
    const before = hashOf();
    const output = ['out/a.shard', 'out/a.seed-1.html', 'out/a.12ab.unfinished'];
    for (const file of ['node_modules/a/a.js', ...output, ...(git === 'with' ? ['tmp/a.js'] : [])])
      writeProject({ [`app/${file}`]: '2' });
    writeProject({ 'app/out/a.seed-1.json': '{\n  "format": "barksim-failure"' });
    expect(hashOf()).toBe(before);
  });

  it('is the same in another checkout', () => {
    for (const name of ['app', 'lab', 'api']) fs.cpSync(at(name), at(`copy/${name}`), { recursive: true });
    expect(hashOf('copy')).toBe(hashOf());
  });
});
