/** Sets up a project with the `shop.mjs` service in the test's working directory. */
import fs from 'node:fs';
import { linkPackages, writeProject } from '../../../../testing/test-kit.ts';
import { runRecord, type Ended, type Place } from './commands.ts';
import { read } from './project-folder.ts';

export function write(name: string, text: string): void {
  writeProject({ [name]: text });
}

export function readEntries(): any[] {
  return JSON.parse(read('sim/service.har')).log.entries;
}

export function createProject(): void {
  linkPackages(['express', 'pg']);
  write('package.json', '{ "type": "module" }');
  write('shop.mjs', fs.readFileSync(new URL('shop.mjs', import.meta.url), 'utf8'));
  writeScenario();
}

/** Writes the scenario. `servers` is source code to insert into its `nodes`. */
export function writeScenario(servers = ''): void {
  write(
    'sim/service.sim.mjs',
    `import { defineScenario, nodeProcess } from 'barksim';
    import { mongoServer, mysqlServer, postgresServer, redisServer, smtpServer } from 'barksim/servers';
    const env = {
      JWT_SECRET: 'secret-of-the-test',
      DATABASE_URL: 'postgres://postgres@db/postgres',
      NODE_ENV: 'development',
    };
    export default defineScenario({
      name: 'service',
      nodes: { service: nodeProcess('shop.mjs', { env, nodeOptions: ['--env-file=.env'] }), ${servers} },
    });`,
  );
}

/** Records a script that has the service's exports in scope. */
export function record(script: string, place?: Place): Promise<Ended> {
  write('script.mjs', `import { pool, post, server, url } from './shop.mjs';\n${script}`);
  return runRecord([process.execPath, '--env-file=.env', 'script.mjs'], place);
}
