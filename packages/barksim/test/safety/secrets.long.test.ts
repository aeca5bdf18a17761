/** Each value that must not leave the machine ends with `cnry`. The tests look for it in every kind of output. */
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { beforeEach, expect, it } from 'vitest';
import { filesIn, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { needPostgres } from '../../../servers/test/installed-servers.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim, parsed } from '../support/run-barksim.ts';

/** Matches the canary in plain text, and in base64 at each alignment. */
const CANARY = /.{0,60}(cnry|Y25ye|Nucn|jbnJ5).{0,20}/;

const read = (name: string): string => fs.readFileSync(path.resolve(workingDirectory(), name), 'utf8');
const write = (name: string, text: string): void => writeProject({ [name]: text });

beforeEach(() => {
  installPackages();
  write('package.json', '{ "type": "module" }');
});

function contentOf(name: string): string {
  if (!name.endsWith('.html')) return read(name);
  const parts = read(name).matchAll(/<script type="text\/plain"[^>]*>([^<]*)/g);
  return Array.from(parts, ([, data]) => gunzipSync(Buffer.from(data!, 'base64')).toString()).join('\n');
}

it('a .env value appears in no report, and the failure replays on a machine that masks different values', async () => {
  write('.env', 'COLOR=teal/green+cnry\nPLACE=old-harbor\n');
  write(
    'service.mjs',
    `import { createServer } from 'node:http';
     const { COLOR } = process.env;
     console.log('starts with', COLOR, btoa('ann:' + COLOR));
     createServer((request) => {
       throw new Error('no ' + COLOR + ' in old-harbor for ' + request.url);
     }).listen(80);`,
  );
  write(
    'paint.sim.mjs',
    `import { defineScenario, nodeProcess } from 'barksim';
     const env = { COLOR: 'teal/green+cnry' };
     export default defineScenario({
       name: 'paint',
       nodes: { service: nodeProcess('service.mjs', { env }) },
       faults: [],
       workload: {
         paint: () => fetch('http://service/?color=' + encodeURIComponent(env.COLOR), {
           method: 'POST',
           body: JSON.stringify(env),
         }),
       },
     });`,
  );
  const reporters = ['json=out/report.json', 'junit=out/report.xml', 'github', 'text'].flatMap((each) => [
    '--reporter',
    each,
  ]);
  const options = ['--seeds', '2', '--workers', '2', '--no-shrink', '--out', 'out', ...reporters];
  const found = await barksim(['fuzz', 'paint', ...options], { env: { GITHUB_STEP_SUMMARY: 'out/summary.md' } });
  expect(found.stdout).toContain('no *************** in ********** for');
  const [, file] = /^Replay: .* replay (\S+)/m.exec(found.stdout)!;
  const outputs = [
    found,
    await barksim(['replay', file!, '--notes', '--events', '60', '--trace', 'out/trace.jsonl']),
    await barksim(['view', file!, '--format', 'jsonl', '--all']),
    await barksim(['view', file!, '--format', 'mermaid']),
  ];
  expect(outputs.map(({ status }) => status)).toEqual([1, 1, 0, 0]);
  const files = filesIn('out').map((name) => `out/${name}`);
  expect(new Set(files.map((name) => path.extname(name)))).toEqual(
    new Set(['.html', '.json', '.jsonl', '.md', '.xml']),
  );
  for (const text of [...outputs.map(({ stdout, stderr }) => stdout + stderr), ...files.map(contentOf)])
    expect(CANARY.exec(text)?.[0]).toBeUndefined();

  fs.rmSync(path.join(workingDirectory(), '.env'));
  const elsewhere = await barksim(['replay', file!]);
  expect(elsewhere.stdout).toContain('Reproduced: same violation, same event, same fingerprint.');
  expect(elsewhere.stdout).toMatch(CANARY);
});

it("a .env value appears neither in a page's code nor in a scenario's load error", async () => {
  write('.env.local', 'COLOR=teal-cnry\n');
  write(
    'paint.sim.mjs',
    `import { defineScenario, program } from 'barksim';
     const painter = program({
       start: (node) => (node.send(node.id, { type: 'paint', color: 'teal-cnry' }), {}),
       on: { paint: (_state, { color }) => { throw new Error('no ' + color); } },
     });
     export default defineScenario({ name: 'paint', nodes: { painter }, faults: [] });`,
  );
  const { file } = parsed(await barksim(['run', 'paint', '--json']));
  const page = contentOf((await barksim(['view', file])).stdout.trim());
  expect(page).toContain('no *********');
  expect(CANARY.exec(page + read(file))?.[0]).toBeUndefined();

  write('paint.sim.mjs', `throw new Error('no teal-cnry');`);
  expect((await barksim(['run', 'paint'])).stderr).toContain('no *********');
});

it("a recording omits .env values and outside credentials, and replays with the service's values", async (context) => {
  // Confining the command requires a C compiler, which this also checks for.
  needPostgres(context);
  write('.env', 'DOOR=a/b+"door-cnry\nSEAL=seal-cnry\nSAMPLE=copied-from-sample\n');
  write('.env.example', 'SAMPLE=copied-from-sample\n');
  write(
    'sign.mjs',
    `import { createHmac } from 'node:crypto';
     const encode = (part) => Buffer.from(JSON.stringify(part)).toString('base64url');
     const content = [{ alg: 'HS256' }, { sub: 'ann' }].map(encode).join('.');
     export const token = content + '.' + createHmac('sha256', process.env.SEAL).update(content).digest('base64url');`,
  );
  write(
    'service.mjs',
    `import { createServer } from 'node:http';
     import { token } from './sign.mjs';
     const { DOOR } = process.env;
     export const server = createServer(async (request, response) => {
       const { pathname, searchParams } = new URL(request.url, 'http://service');
       const { authorization } = request.headers;
       const body = JSON.parse(Buffer.concat(await request.toArray()).toString() || '{}');
       const checks = {
         '/query': searchParams.get('door') === DOOR,
         '/body': body.door === DOOR,
         '/basic': authorization === 'Basic ' + btoa('ann:' + DOOR),
         '/signed': authorization === 'Bearer ' + token,
         '/sample': authorization === 'Bearer copied-from-sample',
       };
       response.writeHead((checks[pathname] ?? true) ? 200 : 401).end(JSON.stringify(body));
     }).listen(process.env.PORT);`,
  );
  write(
    'client.mjs',
    `import { server } from './service.mjs';
     import { token } from './sign.mjs';
     const { DOOR } = process.env;
     const post = (path, authorization = '', body) =>
       fetch('http://localhost:' + server.address().port + path, {
         method: 'POST',
         headers: { authorization },
         body: JSON.stringify(body),
       }).then((response) => response.text());
     await post('/query?door=' + encodeURIComponent(DOOR));
     await post('/body', '', { door: DOOR });
     await post('/basic', 'Basic ' + btoa('ann:' + DOOR));
     await post('/signed', 'Bearer ' + token);
     await post('/sample', 'Bearer copied-from-sample');
     await post('/open', 'Bearer fixture-cnry', { apiKey: 'in-body-cnry' });
     await post('/open', 'Basic ' + btoa('bob:cnry'));
     process.exit();`,
  );
  const writeScenario = (env: object, workload = ''): void =>
    write(
      'service.sim.mjs',
      `import { defineScenario, nodeProcess, recordedRequests } from 'barksim';
       const service = nodeProcess('service.mjs', { env: ${JSON.stringify(env)} });
       export default defineScenario({ name: 'service', nodes: { service }, ${workload} });`,
    );
  writeScenario({ PORT: '0' });
  const recorded = await barksim(['record', '--', process.execPath, '--env-file=.env', 'client.mjs']);
  expect(recorded.stdout).toContain('7 requests.');
  expect(read('service.har').match(/"status": 200/g)).toHaveLength(7);
  expect(CANARY.exec(read('service.har'))?.[0]).toBeUndefined();

  const workload = "workload: recordedRequests('service.har', { baseUrl: 'http://service' })";
  const replay = async (env: object): Promise<string> => {
    writeScenario({ PORT: '80', ...env }, workload);
    const { stdout, stderr } = await barksim(['run', 'service', '--seed', 'no-faults']);
    return (stdout + stderr).replaceAll(/\s+/g, ' ');
  };
  const replayed = await replay({ DOOR: 'another/"door', SEAL: 'another-seal' });
  expect(replayed).toMatch(/^Pass/);
  expect(replayed).not.toContain('steps/succeed');
  expect(await replay({ SEAL: 'another-seal' })).toContain('needs the variable DOOR');
});
