import { createHmac } from 'node:crypto';
import { once } from 'node:events';
import net from 'node:net';
import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { filesIn, SLOW, workingDirectory } from '../../../../../test-kit.ts';
import { writeEarlierRecording } from '../../../../onboarding/test/support/earlier-recording.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { needPostgres } from '../../../../servers/test/installed-servers.ts';
import { barksim } from '../../support/run-barksim.ts';
import { createProject, read, readEntries, record, write } from './project.ts';

// The tools of the real servers include the compiler of the library that confines the command.
beforeEach((context) => void needPostgres(context));
beforeEach(createProject);

function sign(key: string): string {
  const content = [{ alg: 'HS256' }, { sub: key.length }]
    .map((part) => Buffer.from(JSON.stringify(part)).toString('base64url'))
    .join('.');
  return `${content}.${createHmac('sha256', key).update(content).digest('base64url')}`;
}

describe('barksim record', () => {
  it("saves decoded bodies, with the scenario's settings, and without the requests to a mock", SLOW, async () => {
    const { status, stdout } = await record(`
      import http from 'node:http';
      const bank = http.createServer((request, response) => response.end('paid')).listen(0).unref();
      await post('/echo', [process.env.JWT_SECRET]);
      await post('/payments', { bank: 'http://localhost:' + bank.address().port + '/charges' });
      await fetch(url + '/logo');
      await post('/echo', { query: '{ me { id } }' });
      process.kill(process.pid, 'SIGKILL');`);
    expect(stdout).toContain('Left out 1 request to other servers than the service, such as GET /charges.');
    expect(stdout).toContain('4 requests, with 2 successful writes');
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
    expect(status).toBe(0);
  });

  it('gives tests the variables of .env.test, and lets a run sign their tokens again', SLOW, async () => {
    write('.env.test', 'DATABASE_URL=shop_test\nJWT_SECRET=key-only-for-tests');
    write(
      'api.test.mjs',
      `import { post } from './shop.mjs';
      await post('/echo', [process.env.DATABASE_URL.endsWith('_test')], { authorization: 'Bearer ${sign('key-only-for-tests')}' });
      process.exit();`,
    );
    await barksim(['record', '--', process.execPath, '--env-file=.env.test', 'api.test.mjs']);
    expect(readEntries()).toMatchObject([{ request: { postData: { text: '[true]' } } }]);
    expect(read('sim/service.har')).toContain('masked-JWT_SECRET-signature');
  });

  it('says how to test a service whose writes only redirect', SLOW, async () => {
    const { stdout } = await record(`
      import { app } from './shop.mjs';
      app.post('/form', (request, response) => response.redirect('/logo'));
      await post('/form');`);
    expect(stdout).toContain('only if barksim sees them change data');
    expect(stdout).not.toContain('Record again');
  });

  it(
    'masks private values and credentials that no reply has supplied, and keeps those of the scenario',
    SLOW,
    async () => {
      write('.env', 'BANK_API_KEY=key-of-the-developer');
      const [own, real, foreign, posted] = ['secret-of-the-test', 'key-of-the-developer', 'other', 'another'].map(sign);
      await record(
        `await post('/echo', [process.env.BANK_API_KEY, process.env.CI_TOKEN, '${real}'], { 'x-api-key': 'made-by-the-test' });
      await post('/login');
      const browser = { 'user-agent': 'Mozilla/5.0', cookie: 'other=of-another-site; session=issued-by-the-shop' };
      for (const token of ['${foreign}', '${own}']) await post('/echo', ['${posted}'], { ...browser, authorization: 'Bearer ' + token });`,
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
    },
  );

  it(
    "reaches no server of the user, even without barksim's variables, and then keeps the earlier recording",
    SLOW,
    async () => {
      const onConnection = vi.fn<(socket: net.Socket) => void>((socket) => socket.destroy());
      const tcp = net.createServer(onConnection).listen(0);
      const unix = net.createServer(onConnection).listen(path.join(workingDirectory(), 'docker.sock'));
      await once(unix, 'listening');
      const { port } = tcp.address() as net.AddressInfo;
      writeEarlierRecording(path.join(workingDirectory(), 'sim/service.har'), '{\n  "log": 1\n}\n');
      const earlier = read('sim/service.har');
      write(
        'reset.cjs',
        `for (const to of [[${port}, '127.0.0.1'], ['docker.sock']]) require('net').connect(...to).on('error', () => console.log('no way'));`,
      );
      const { status, stdout } = await record(`
      import { spawnSync } from 'node:child_process';
      for (const env of [process.env, {}, { LD_PRELOAD: process.env.LD_PRELOAD }])
        spawnSync(process.execPath, ['reset.cjs'], { env, stdio: 'inherit' });`);
      for (const server of [tcp, unix]) server.close();
      expect(stdout.match(/no way/g)).toHaveLength(6);
      expect(onConnection).not.toHaveBeenCalled();
      expect(stdout).toContain(`refused connections to port ${port}.`);
      expect([status, read('sim/service.har')]).toEqual([4, earlier]);
    },
  );
});
