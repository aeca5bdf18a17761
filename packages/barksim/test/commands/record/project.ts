/** A project with the service of `shop.mjs`, in the working directory of a test. */
import fs from 'node:fs';
import path from 'node:path';
import { linkPackages, workingDirectory } from '../../../../../test-kit.ts';
import { installPackages } from '../../support/install-packages.ts';
import { barksim, type Ended, type SpawnOptions } from '../../support/run-barksim.ts';

export function write(name: string, text: string): void {
  fs.writeFileSync(path.join(workingDirectory(), name), text);
}

export function read(name: string): string {
  return fs.readFileSync(path.join(workingDirectory(), name), 'utf8');
}

export function readEntries(): any[] {
  return JSON.parse(read('sim/service.har')).log.entries;
}

export function createProject(): void {
  installPackages();
  linkPackages(['pg']);
  fs.mkdirSync(path.join(workingDirectory(), 'sim'));
  write('package.json', '{ "type": "module" }');
  write('shop.mjs', fs.readFileSync(new URL('shop.mjs', import.meta.url), 'utf8'));
  writeScenario();
}

/** `servers` is source text for `nodes`. */
export function writeScenario(servers = ''): void {
  write(
    'sim/service.sim.mjs',
    `import { defineScenario, nodeProcess } from 'barksim';
    import { mongoServer, mysqlServer, postgresServer, redisServer, smtpServer } from 'barksim/servers';
    const env = { JWT_SECRET: 'secret-of-the-test', DATABASE_URL: 'postgres://postgres@db/postgres', NODE_ENV: 'development' };
    export default defineScenario({ name: 'service', nodes: { service: nodeProcess('shop.mjs', { env, nodeOptions: ['--env-file=.env'] }), ${servers} } });`,
  );
}

/** Records a script that has the exports of the service. */
export function record(script: string, options?: SpawnOptions): Promise<Ended> {
  write('script.mjs', `import { pool, post, server, url } from './shop.mjs';\n${script}`);
  return barksim(['record', '--', process.execPath, '--env-file=.env', 'script.mjs'], options);
}
