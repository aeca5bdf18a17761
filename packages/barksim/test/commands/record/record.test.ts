/** Tests the parts of `barksim record` that need the CLI or a signal. The `onboarding` package tests the rest. */
import fs from 'node:fs';
import os from 'node:os';
import { expect, it } from 'vitest';
import { filesIn, SLOW, writeProject } from '../../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { needPostgres } from '../../../../servers/test/installed-servers.ts';
import { barksim, spawnBarksim } from '../../support/run-barksim.ts';

it('needs a command', async () => {
  expect(await barksim(['record'])).toMatchObject({ status: 2, stderr: expect.stringContaining('missing command') });
});

it('saves the recording on Ctrl-C and leaves neither the service nor a server running', SLOW, async (context) => {
  needPostgres(context);
  writeProject({
    'package.json': {},
    'server.js': `const server = require('node:http').createServer((_, response) => response.end()).listen(0);
      console.log('http://localhost:' + server.address().port + '/' + process.argv[2]);`,
    'sim/service.sim.mjs': `import { defineScenario, nodeProcess } from 'barksim';
      import { postgresServer } from 'barksim/servers';
      const nodes = { service: nodeProcess('server.js'), db: postgresServer() };
      export default defineScenario({ name: 'service', nodes });`,
  });
  let pid: number | undefined;
  let address: string | undefined;
  // Omit the `--`, as Yarn 1 does, and include an argument that looks like a number.
  const { status, stdout: summary } = await spawnBarksim(['record', process.execPath, 'server.js', '1.10'], {
    onOutput(child, { stdout }) {
      if (address !== undefined || stdout === '') return;
      pid = child.pid;
      address = stdout.trim();
      void fetch(address).then(() => child.kill('SIGINT'));
    },
  });
  expect(address).toMatch(/\/1\.10$/);
  expect([status, filesIn('sim')]).toEqual([0, ['service.har', 'service.sim.mjs']]);
  expect(summary).toMatch(/: 1 request,.*without a successful write/s);
  await expect(fetch(address!)).rejects.toThrow();
  expect(fs.readdirSync(os.tmpdir()).join()).not.toContain(`barksim-server-${pid}-`);
});
