/** Checks that barksim's files are safe both to receive and to share. */
import fs from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { CAPTURE_FORMAT } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { filesIn, sized, SLOW, workingDirectory } from '../../../../testing/test-kit.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim, parsed, splitLikeShell } from '../support/run-barksim.ts';

const inDirectory = (name: string): string => path.join(workingDirectory(), name);
const read = (name: string): string => fs.readFileSync(inDirectory(name), 'utf8');
const write = (name: string, text: string): void => fs.writeFileSync(inDirectory(name), text);

describe.each([
  ['a script', (script: string) => script, /unknown scenario .*--scenario/],
  ['programs', (script: string) => `programs/${script}`, /pass them with --programs/],
])('a received file that names %s', (_what, nameOf, refusal) => {
  it('is never executed by any command', SLOW, async () => {
    const script = inDirectory('marker.cjs');
    write('marker.cjs', `require('node:fs').writeFileSync(${JSON.stringify(inDirectory('marker.txt'))}, '');`);
    const scenario = nameOf(script);
    const options = ['--bug', 'E3', '--seeds', '1', '--shard', '1/1', '--no-shrink', '--json'];
    const { failures } = parsed(await barksim(['fuzz', 'raft/steady', ...options, '--out', 'shard']));
    for (const name of filesIn('shard').filter((each) => !each.endsWith('.html')))
      write(`shard/${name}`, read(`shard/${name}`).replaceAll('"raft/steady"', JSON.stringify(scenario)));
    fs.mkdirSync(inDirectory('capture'));
    const header = { format: CAPTURE_FORMAT, scenario, nodes: ['n1'], node: 'n1', boot: 1 };
    write(
      'capture/n1.1.jsonl',
      `${JSON.stringify(header)}\n${JSON.stringify([['event', 0, 0, 0, ['boot']], ['end']])}\n`,
    );

    const file = inDirectory(failures[0].file);
    for (const args of [
      ...['replay', 'shrink', 'view', 'view --format svg', 'debug'].map((command) => [...command.split(' '), file]),
      ...['replay', 'debug'].map((command) => [command, inDirectory('capture')]),
      ['merge', inDirectory('shard')],
    ]) {
      const { status, stderr } = await barksim(args);
      expect(`${args[0]} ${stderr}`).toMatch(refusal);
      expect(status).toBe(2);
    }
    const launch = JSON.stringify({ seq: 1, type: 'request', command: 'launch', arguments: { target: file } });
    const input = `Content-Length: ${Buffer.byteLength(launch)}\r\n\r\n${launch}`;
    expect((await barksim(['debug', '--dap'], { input })).stdout).toMatch(refusal);
    expect(filesIn('.')).not.toContain('marker.txt');
  });
});

it('a single file is imported only if it is clearly a scenario', async () => {
  write('server.cjs', `require('node:fs').writeFileSync('marker.txt', '');`);
  const { status, stderr } = await barksim(['run', 'server.cjs']);
  expect(stderr).toContain('cannot tell whether server.cjs is a program or a scenario: pass it as server=server.cjs');
  expect({ status, files: filesIn('.') }).toEqual({ status: 2, files: ['server.cjs'] });
});

/** Every credential in these tests repeats `zq9`, so leaking any three consecutive characters is detected. */
const PIECES = /zq9|q9z|9zq|enE5|cTl6|OXpx/;
const credential = (length: number): string => 'zq9'.repeat(length).slice(0, length);

/** Returns the page with its data decompressed. Omits the script and its hash, which could match by chance. */
function contentOfPage(page: string): string {
  return page
    .replace(/<script type="module">.*<\/script>/s, '')
    .replace(/sha256-[^']*/, '')
    .replaceAll(/<script type="text\/plain"[^>]*>([^<]*)/g, (_, data: string) =>
      gunzipSync(Buffer.from(data, 'base64')).toString(),
    );
}

describe('credentials', () => {
  it('in processes are masked in every file and report, and the failure still replays', SLOW, async () => {
    write(
      'server.mjs',
      `import fs from 'node:fs';
       import { createServer } from 'node:http';
       let count = 0;
       createServer(async (request, response) => {
         const body = (await request.toArray()).join('');
         fs.writeFileSync('last', '.'.repeat(50) + process.env.API_TOKEN);
         if ((count += 1) === 2) throw new Error('rejected ' + body.slice(-45) + ' for ' + request.url);
         response.setHeader('Set-Cookie', 'session=${credential(sized(200, 3_000))}');
         response.end(btoa('app:' + process.env.API_TOKEN));
       }).listen(80);`,
    );
    write(
      'client.mjs',
      `const { API_TOKEN, DATABASE_URL } = process.env;
       console.log('starts with', API_TOKEN, DATABASE_URL);
       for (let sent = 0; sent < 2; sent += 1) {
         await new Promise((resolve) => setTimeout(resolve, 100));
         const headers = { authorization: 'Bearer ' + API_TOKEN, 'x-api-key': '${credential(20)}' };
         // The body spans several segments.
         const body = (API_TOKEN + ' ').repeat(40);
         await fetch('http://server/jobs?api_key=${credential(8)}', { method: 'POST', headers, body })
           .then((response) => response.text(), () => {});
       }`,
    );
    const env = ['--env', `API_TOKEN=${credential(44)}`, '--env', `DATABASE_URL=postgres://a:${credential(10)}@db`];
    const reporters = ['json=out/report.json', 'junit=out/report.xml', 'github'].flatMap((each) => [
      '--reporter',
      each,
    ]);
    const options = ['--faults', 'none', '--duration', '1s', '--seeds', '1', '--no-shrink', '--out', 'out'];
    const found = await barksim(['fuzz', 'server.mjs', 'client.mjs', ...env, ...options, ...reporters], {
      env: { GITHUB_STEP_SUMMARY: 'out/summary.md' },
    });
    expect(found.status).toBe(1);
    const [, args] = /^Replay: .* replay (.*)$/m.exec(found.stdout)!;
    const replayed = await barksim(splitLikeShell(`replay ${args} --trace out/trace.jsonl --events 60`));
    expect(replayed.stdout).toContain('Reproduced: same violation, same event, same fingerprint.');
    expect(read('out/trace.jsonl')).toContain('authorization: Bearer ****');

    fs.writeFileSync(
      path.join(workingDirectory(), 'job.mjs'),
      `import fs from 'node:fs'; fs.writeFileSync('done', '');`,
    );
    const masked = await barksim(['run', 'job=job.mjs', '--env', 'API_TOKEN=********', '--faults=none']);
    expect(masked).toMatchObject({ status: 4, stderr: expect.stringContaining('API_TOKEN is masked') });

    // These runs use the real values again.
    const real = `${args!.split(' ')[0]} --programs server.mjs client.mjs ${env.join(' ')} --faults none --duration 1s`;
    const outputs = [
      found,
      replayed,
      await barksim(splitLikeShell(`replay ${real} --trace out/real.jsonl --json`)),
      await barksim(splitLikeShell(`view ${real} --format jsonl --all`)),
    ];
    expect(outputs.map(({ status }) => status)).toEqual([1, 1, 1, 0]);
    for (const { stdout, stderr } of outputs) expect(stdout + stderr).not.toMatch(PIECES);
    expect(filesIn('out').map((name) => path.extname(name))).toContain('.html');
    for (const name of filesIn('out')) {
      const text = name.endsWith('.html') ? contentOfPage(read(`out/${name}`)) : read(`out/${name}`);
      expect(`${name} ${text}`.match(new RegExp(`.{0,80}(${PIECES.source}).{0,20}`))?.[0]).toBeUndefined();
    }
  });

  it('in a cookie are masked even before it is set, and so are JSON Web Tokens', SLOW, async () => {
    write(
      'server.mjs',
      `import { createServer } from 'node:http';
       createServer((request, response) => {
         const id = ('zq' + '9').repeat(8);
         if (request.url === '/me') throw new Error('no session ' + id);
         console.log('creates ' + id);
         const token = 'eyJhbGciOiJIUzI1NiJ9.eyJzdWIiOiJhIn0.' + ('q9' + 'z').repeat(2);
         setTimeout(() => {
           response.setHeader('Set-Cookie', 'sid=' + id + '; HttpOnly').end(JSON.stringify({ token }));
         }, 9);
       }).listen(80);`,
    );
    write(
      'client.mjs',
      `await new Promise((resolve) => setTimeout(resolve, 500));
       console.log(await (await fetch('http://server/login')).text());
       await fetch('http://server/me');`,
    );
    const programs = ['server.mjs', 'client.mjs', '--faults', 'none', '--duration', '2s'];
    const found = await barksim(['fuzz', ...programs, '--seeds', '1', '--out', 'out', '--reporter', 'junit=out/a.xml']);
    const [, args] = /^Replay: .* replay (.*)$/m.exec(found.stdout)!;
    const replayed = await barksim(splitLikeShell(`replay ${args} --notes --events 60`));
    expect(replayed.stdout).toContain('Reproduced: same violation, same event, same fingerprint.');
    expect(replayed.stdout).toContain('creates ****');
    const files = filesIn('out').map((name) => (name.endsWith('.html') ? contentOfPage : String)(read(`out/${name}`)));
    expect(files.find((text) => text.includes('Smallest run'))).not.toContain('Run as found');
    for (const text of [found.stdout, replayed.stdout, ...files])
      expect(text.match(new RegExp(`.{0,80}(${PIECES.source}).{0,20}`))?.[0]).toBeUndefined();
  });

  it("in a scenario's code keep that code out of the page", SLOW, async () => {
    installPackages();
    write(
      'call.sim.mjs',
      `import { defineScenario, program } from 'barksim';
       const caller = program({
         start: (node) => (node.send(node.id, { type: 'call', authorization: 'Bearer ${credential(12)}' }), {}),
         on: { call: (_state, message) => { throw new Error('refused ' + JSON.stringify(message)); } },
       });
       export default defineScenario({ name: 'call', nodes: { caller }, faults: [] });`,
    );
    const { file } = parsed(await barksim(['run', 'call', '--json']));
    const page = (await barksim(['view', file])).stdout.trim();
    expect(contentOfPage(read(page))).toContain('Bearer ************');
    expect(read(file) + contentOfPage(read(page))).not.toMatch(PIECES);
  });
});
