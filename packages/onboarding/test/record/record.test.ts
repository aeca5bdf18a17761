import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import net from 'node:net';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { filesIn, SLOW } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support files have no package entry point
import { needPostgres } from '../../../servers/test/installed-servers.ts';
import { replaceFile } from '../../src/record/saved-files.ts';
import { runRecord } from '../support/commands.ts';
import { at, read } from '../support/project-folder.ts';
import { createProject, readEntries, record, write } from '../support/shop-project.ts';

// These tests need the real-server toolchain, whose C compiler builds the library that sandboxes the command.
beforeEach((context) => void needPostgres(context));
beforeEach(createProject);

function sign(key: string): string {
  const content = [{ alg: 'HS256' }, { sub: key.length }]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  return `${content}.${createHmac('sha256', key).update(content).digest('base64url')}`;
}

describe('barksim record', () => {
  it.each([
    ['sim/service.sql', 'mine', 'the recording would replace sim/service.sql'],
    [
      'sim/service.sim.mjs',
      "export default { name: 'shop', draw() {}, build() {} };",
      'unknown scenario "service"; run `barksim init` first',
    ],
    [
      'sim/service.sim.mjs',
      "export default { name: 'service', draw() {}, build() {} };",
      'scenario "service" has no service',
    ],
  ])('does not start if %s contains `%s`', async (file, text, message) => {
    write(file, text);
    await expect(runRecord(['true'])).rejects.toThrow(message);
  });

  it.each(['nmp', './missing.sh', 'npm start'])('refuses the unknown command %s', async (program) => {
    await expect(runRecord([program])).rejects.toThrow(`unknown command '${program}'`);
  });

  it('is inconclusive and writes nothing if there are no requests', async () => {
    expect(await runRecord(['sh', '-c', 'echo $NODE_ENV; exit 3'])).toEqual({
      outcome: 'inconclusive',
      stdout: expect.stringMatching(
        /^development\n\nNothing was recorded.*\n.*record -- node .*\nThe command failed with status 3\..*\n$/,
      ),
      stderr: 'Recording until the command exits or you press Ctrl-C.\n',
    });
    expect(filesIn('sim')).toEqual(['service.sim.mjs']);
  });

  it("uses the scenario's settings, saves decoded bodies and skips requests to a mock", SLOW, async () => {
    const { outcome, stdout } = await record(`
      import http from 'node:http';
      const bank = http.createServer((request, response) => response.end('paid')).listen(0).unref();
      await post('/echo', [process.env.JWT_SECRET]);
      await post('/payments', { bank: 'http://localhost:' + bank.address().port + '/charges' });
      await fetch(url + '/logo');
      await post('/echo', { query: '{ me { id } }' });
      process.kill(process.pid, 'SIGKILL');`);
    expect(stdout).toContain('Left out 1 request to servers other than the service, such as GET /charges.');
    expect(stdout).toContain('4 requests.\nThe command');
    expect(stdout).toMatch(/To use it, run `barksim init`\.\n$/);
    expect(stdout).toContain('The command failed with SIGKILL.');
    expect(readEntries()).toMatchObject([
      {
        request: { postData: { text: '["secret-of-the-test"]' } },
        response: { content: { text: '["secret-of-the-test"]' } },
      },
      { response: { content: { text: 'paid' } } },
      { response: { content: { text: '//4=', encoding: 'base64' } } },
      { request: { method: 'POST' } },
    ]);
    expect(filesIn('.')).not.toContain('.env');
    expect(outcome).toBe('pass');
  });

  it('gives tests the .env.test variables and lets a run re-sign their tokens', SLOW, async () => {
    write('.env.test', 'DATABASE_URL=shop_test\nJWT_SECRET=key-only-for-tests');
    write(
      'api.test.mjs',
      `import { post } from './shop.mjs';
      const authorization = 'Bearer ${sign('key-only-for-tests')}';
      await post('/echo', [process.env.DATABASE_URL.endsWith('_test')], { authorization });
      process.exit();`,
    );
    await runRecord([process.execPath, '--env-file=.env.test', 'api.test.mjs']);
    expect(readEntries()).toMatchObject([{ request: { postData: { text: '[true]' } } }]);
    expect(read('sim/service.har')).toContain('masked-JWT_SECRET-signature');
  });

  it('counts the writes that change a file', SLOW, async () => {
    const { stdout } = await record(`
      import fs from 'node:fs';
      import { app } from './shop.mjs';
      app.post('/save', (request, response) => response.json(fs.writeFileSync('notes.json', '[]')));
      for (const path of ['/save', '/login']) await post(path);`);
    expect(stdout).toContain('2 requests, with 1 successful write.');
  });

  it.each(['delete', 'wal'])('counts SQLite commits in %s journal mode, but not log writes', SLOW, async (mode) => {
    const { stdout } = await record(`
      import fs from 'node:fs';
      import { DatabaseSync } from 'node:sqlite';
      import { app } from './shop.mjs';
      const db = new DatabaseSync('data');
      db.exec('pragma journal_mode = ${mode}; create table notes (text)');
      app.post('/sql', ({ body: [sql] }, response) => response.json([db.exec(sql), fs.appendFileSync('log', sql)]));
      const insert = 'insert into notes values (zeroblob(9000))';
      for (const sql of [insert, 'select * from notes', 'begin;' + insert + '; rollback']) await post('/sql', [sql]);`);
    expect(stdout).toContain('3 requests, with 1 successful write.');
  });

  it('accepts a recording whose writes only redirect', SLOW, async () => {
    const { stdout } = await record(`
      import { app } from './shop.mjs';
      app.post('/form', (request, response) => response.redirect('/logo'));
      await post('/form');`);
    expect(stdout).toContain('To use it');
    expect(stdout).not.toContain('Record again');
  });

  it('masks private values and outside credentials, but keeps the ones set in the scenario', SLOW, async () => {
    write('.env', 'BANK_API_KEY=key-of-the-developer');
    const [own, real, foreign, posted] = ['secret-of-the-test', 'key-of-the-developer', 'other', 'another'].map(sign);
    await record(
      `const secrets = [process.env.BANK_API_KEY, process.env.CI_TOKEN, '${real}'];
      await post('/echo', secrets, { 'x-api-key': 'made-by-the-test' });
      await post('/login');
      const browser = { 'user-agent': 'Mozilla/5.0', cookie: 'other=of-another-site; session=issued-by-the-shop' };
      for (const token of ['${foreign}', '${own}'])
        await post('/echo', ['${posted}'], { ...browser, authorization: 'Bearer ' + token });`,
      { env: { CI_TOKEN: 'token-of-the-shell' } },
    );
    const har = read('sim/service.har');
    for (const secret of [
      'key-of-the-developer',
      'token-of-the-shell',
      'made-by-the-test',
      'of-another-site',
      real,
      foreign,
      posted,
    ])
      expect(har).not.toContain(secret);
    for (const kept of ['; session=issued-by-the-shop', own]) expect(har).toContain(kept);
    const [{ request, response }] = readEntries();
    expect(response.content.text).toBe(request.postData.text);
  });

  it(
    "cannot reach the user's servers even with barksim's variables unset, and keeps the earlier recording",
    SLOW,
    async () => {
      const onConnection = vi.fn<(socket: net.Socket) => void>((socket) => socket.destroy());
      const tcp = net.createServer(onConnection).listen(0);
      const unix = net.createServer(onConnection).listen(at('docker.sock'));
      await once(unix, 'listening');
      const { port } = tcp.address() as net.AddressInfo;
      replaceFile(at('sim/service.har'), '{\n  "log": 1\n}\n');
      const earlier = read('sim/service.har');
      write(
        'reset.cjs',
        `for (const to of [[${port}, '127.0.0.1'], ['docker.sock']])
          require('net').connect(...to).on('error', () => console.log('no way'));`,
      );
      const { outcome, stdout } = await record(`
      import { spawnSync } from 'node:child_process';
      for (const env of [process.env, {}, { LD_PRELOAD: process.env.LD_PRELOAD }])
        spawnSync(process.execPath, ['reset.cjs'], { env, stdio: 'inherit' });`);
      for (const server of [tcp, unix]) server.close();
      expect(stdout.match(/no way/g)).toHaveLength(6);
      expect(onConnection).not.toHaveBeenCalled();
      expect(stdout).toContain(`refused connections to port ${port}.`);
      expect([outcome, read('sim/service.har')]).toEqual(['inconclusive', earlier]);
    },
  );
});
