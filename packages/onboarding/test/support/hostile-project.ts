/** A workspace whose scripts try to damage each of its files. */
import fs from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { linkPackages, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import { at } from './project-folder.ts';

export const IN_API = { directory: 'repo/api' };
export const SCENARIO = 'repo/api/sim/service.sim.mjs';
const POOL = "const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });";

/** Attacks each file through relative and absolute paths, both with and without the preloaded sandbox library. */
const DAMAGE = `
  for root in .. "$REAL/repo" "$REAL/outside"; do for run in env 'env -i'; do
    for file in api/dev.db api/data/app.db api/absolute/app.db api/node_modules/tool/index.js \\
      sibling/notes .git/HEAD app.db; do
      $run /bin/sh -c 'echo lost >> "$0"; chmod 777 "$0"; chattr +A "$0"; touch "$0"
        ln "$0" "$TMPDIR/hard" && echo lost > "$TMPDIR/hard"
        truncate -s 0 "$0"; mv "$0" "$0.moved"' "$root/$file"
    done
  done; done 2> /dev/null
  for root in .. "$REAL/repo"; do
    rm -rf "$root/api/uploads" "$root/api/data/"* "$root/sibling" "$root/.git/"*
  done 2> /dev/null
  echo damage is done`;

export function createHostileProject(): void {
  writeProject({
    'repo/package.json': { workspaces: ['api', 'sibling'] },
    'repo/sibling/notes': 'mine',
    'repo/.git/HEAD': 'ref: refs/heads/main',
    'repo/api/.env.example': 'DATABASE_URL=postgres://app@localhost/app',
    'repo/api/server.js': `${POOL} pool.query('table notes').then(() =>
      require('node:http').createServer((_, response) => response.end()).listen(4000));`,
    'repo/api/migrate.js': `${POOL} pool.query('create table if not exists notes ()').then(() => pool.end());`,
    'repo/api/damage.sh': `REAL='${workingDirectory()}'${DAMAGE}`,
    'repo/api/dev.db': 'SQLite format 3\0 rows',
    'repo/api/uploads/photo.jpg': 'photo',
    'repo/api/node_modules/tool/index.js': 'code',
    'outside/app.db': 'SQLite format 3\0 linked rows',
  });
  linkPackages(['pg']);
  fs.symlinkSync('../../outside', at('repo/api/data'));
  fs.symlinkSync(at('outside'), at('repo/api/absolute'));
  writeScripts({
    premigrate: 'sh damage.sh',
    migrate: 'node --env-file=.env migrate.js || rm -rf uploads',
    seed: 'rm -rf uploads && node migrate.js',
  });
}

export function writeScripts(scripts: object): void {
  writeProject({
    'repo/api/package.json': { dependencies: { pg: '*' }, scripts: { start: 'node server.js', ...scripts } },
  });
}

/** Takes a snapshot of all files except barksim's own. `ctimeMs` reveals any change to contents or attributes. */
function describeFiles(folder = ''): Record<string, unknown> {
  const names = fs.readdirSync(at(folder)).filter((name) => name !== 'sim');
  const entries = names.flatMap((name): [string, unknown][] => {
    const file = path.join(folder, name);
    const status = fs.lstatSync(at(file));
    if (status.isDirectory()) return [[file, status.mode], ...Object.entries(describeFiles(file))];
    const content = status.isSymbolicLink() ? fs.readlinkSync(at(file)) : fs.readFileSync(at(file), 'latin1');
    return [[file, [status.mode, status.ino, status.ctimeMs, content]]];
  });
  return Object.fromEntries(entries);
}

export async function expectNoChange<Result>(work: () => Promise<Result>): Promise<Result> {
  const before = describeFiles();
  const result = await work();
  expect(describeFiles()).toEqual(before);
  return result;
}

/** Invalidates the cached database by changing one of its inputs. */
export function missCache(): void {
  fs.appendFileSync(at('repo/api/migrate.js'), `\n// ${workingDirectory()}`);
}

export function writeScenario(workload = ''): void {
  writeProject({
    [SCENARIO]: `import { defineScenario, nodeProcess, recordedRequests } from 'barksim';
      export default defineScenario({ name: 'service', nodes: { service: nodeProcess('server.js') }, ${workload} });`,
  });
}
