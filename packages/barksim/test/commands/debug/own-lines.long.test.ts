/** Tests which lines the debugger stops at, and where it opens. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { expect, test } from 'vitest';
import { linkPackages, workingDirectory, writeProject } from '../../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { Editor } from '../../../../debugger/test/support/editor.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { readContent } from '../../../../view/test/support/open-page.ts';
import { barksim, failureFilesIn, MAIN } from '../../support/run-barksim.ts';
import manifest from '../../../package.json' with { type: 'json' };

const COUNTER = `import { expose } from 'barksim/inside';
let count = 0;
expose('count', () => count);
setInterval(() => {
  for (const step of [1, 2, 3]) {
    count += Math.min(
      step,
      count === 9 && Promise.reject(new Error('nine')) ? 0 : 10,
    );
  }
}, 100);
`;

const SCENARIO = `import { always, defineScenario, nodeProcess } from 'barksim';
function isSmall(count) {
  return (count ?? 0) < 15;
}
export default defineScenario({
  name: 'counter',
  nodes: { counter: nodeProcess('./counter.mjs') },
  duration: '1s',
  faults: [],
  checks: [always('the count is small', ({ counter }) => isSmall(counter.state.exposed.count))],
});
`;

const inProject = (file: string): string => path.join(workingDirectory(), file);

/** Saves a failure in which the counter's second timer rejects a promise in the middle of a statement. */
async function saveFailure(program = COUNTER): Promise<string[]> {
  writeProject({ 'counter.mjs': program, 'counter.sim.mjs': SCENARIO });
  const { stdout, stderr } = await barksim(['run', 'counter.sim.mjs', '--seed', '0', '--out', 'out']);
  expect(stdout + stderr).toContain('counter.mjs:8');
  const file = path.join('out', failureFilesIn('out')[0]!);
  return [file, '--scenario', 'counter.sim.mjs'];
}

test("the terminal opens at the focus line's last execution in its event, and never stops in a check", async () => {
  const commands = ['print [step, count]', 'violation', 'back over', 'break counter.sim.mjs:3'];
  const { stdout } = await barksim(['debug', ...(await saveFailure())], { input: `${commands.join('\n')}\n` });
  const [, values, , last, refused] = stdout.split(/^\(\d+\) .*\n/m);
  expect(values).toBe('[ 3, 9 ]\n');
  expect(last).toContain('setInterval callback (counter.mjs:11)');
  expect(refused).toContain('no node reaches line 3');
});

test('a page shows the values that a process read, but not its credentials', async () => {
  const login = `const password = ['k7Qz', 'x91Lm', 'Rt4w'].join(''); const copy = password; String(copy);`;
  await barksim(['view', ...(await saveFailure(COUNTER.replace('for (', `${login} for (`))), '--out', 'page.html']);
  const content = readContent(inProject('page.html'));
  const { reads } = JSON.parse(content).runs[0].handlers.at(-1).functions[0];
  expect(reads).toContainEqual(expect.objectContaining({ line: 7, label: 'step', values: ['1', '2', '3'] }));
  expect(reads).toContainEqual(expect.objectContaining({ label: 'copy' }));
  expect(content).not.toContain('k7Qzx91LmRt4w');
});

test('a page masks the Map entries that a process read', async () => {
  const loop = `const map = new Map([['password', 'zQ7k'.toLowerCase()]]); for (const entry of map) String(entry);`;
  await barksim(['view', ...(await saveFailure(COUNTER.replace('for (', `${loop} for (`))), '--out', 'page.html']);
  const { reads } = JSON.parse(readContent(inProject('page.html'))).runs[0].handlers.at(-1).functions[0];
  expect(reads).toContainEqual(expect.objectContaining({ label: 'map', values: ['[["password", "****"]]'] }));
  expect(reads).toContainEqual(expect.objectContaining({ label: 'entry', values: ['["password", "****"]'] }));
});

test("the terminal masks a process's files and state", async () => {
  const login = `const login = { password: 'zQ7k'.toLowerCase() }; expose('login', () => login);`;
  const save = `import fs from 'node:fs'; fs.writeFileSync('login', JSON.stringify(login));`;
  const failure = await saveFailure(COUNTER + login + save);
  const { stdout } = await barksim(['debug', ...failure], { input: 'goto 2\ndisk counter\nstate counter exposed\n' });
  expect(stdout).toContain('{"password":"****"}');
  expect(stdout).toContain("password: '****'");
});

test('a variable is masked once a secret field holds its value, on the page and in the terminal', async () => {
  const renew = `const fresh = 'K7QZX91LM'.toLowerCase(); user.password = fresh; for (`;
  const user = `const user = {}; expose('user', () => user);`;
  const failure = await saveFailure(COUNTER.replace('for (', renew) + user);
  await barksim(['view', ...failure, '--out', 'page.html']);
  const { stdout } = await barksim(['debug', ...failure], { input: 'locals\nprint fresh\nprint user\n' });
  expect(stdout).toContain("password: '*********'");
  expect(stdout + readContent(inProject('page.html'))).not.toContain('k7qzx91lm');
});

test('a page shows only the start of a long event', async () => {
  const loop = 'for (let turn = 0; turn < 30_000; turn += 1) Math.abs(turn);';
  await barksim(['view', ...(await saveFailure(COUNTER.replace('for (', `${loop} for (`))), '--out', 'page.html']);
  expect(JSON.parse(readContent(inProject('page.html'))).runs[0].handlers.at(-1).isCut).toBe(true);
});

test('the terminal continues to the end of a run without breakpoints', async () => {
  await saveFailure();
  const ended = await barksim(['debug', 'counter.sim.mjs', '--seed', '0', '--until', '1ms'], { input: 'continue\n' });
  expect(ended).toMatchObject({ status: 0, stdout: expect.stringContaining('No breakpoint was hit') });
});

test('an editor opens at the focus line, shows one thread and continues to the violation', async () => {
  const [target, , scenario] = await saveFailure();
  const streams = { stdin: new PassThrough(), stdout: new PassThrough() };
  const editor = new Editor({ ...streams, ended: barksim(['debug', '--dap'], { streams }) });
  await editor.request('launch', { target, scenario });
  const topFrameAfter = async (command: string): Promise<any> => {
    await editor.request(command);
    return (await editor.request('stackTrace', await editor.event('stopped'))).stackFrames[0];
  };
  const { id: frameId, line } = await topFrameAfter('configurationDone');
  expect(line).toBe(6);
  expect(await editor.request('evaluate', { frameId, expression: 'count' })).toMatchObject({ result: '9' });
  expect((await editor.request('threads')).threads).toHaveLength(1);
  const { scopes } = await editor.request('scopes', { frameId });
  expect((await editor.request('variables', scopes.at(-1))).variables).toMatchObject([
    { name: 'counter', value: 'down' },
  ]);
  expect(await topFrameAfter('continue')).toMatchObject({ line: 11, source: { name: 'counter.mjs' } });
  await editor.request('disconnect');
  await editor.ended;
});

test('an installed barksim shows the original sources and names for Raft, BarkFS and a known bug', async () => {
  const installed = inProject('node_modules/barksim');
  fs.cpSync(path.dirname(MAIN), path.join(installed, 'bundle'), { recursive: true });
  fs.writeFileSync(path.join(installed, 'package.json'), JSON.stringify(manifest));
  linkPackages(Object.keys(manifest.dependencies));
  const answersOf = (args: string, commands: readonly string[]): string[] => {
    const options = { cwd: workingDirectory(), input: `${commands.join('\n')}\n`, encoding: 'utf8' } as const;
    const { stdout } = spawnSync(
      process.execPath,
      [path.join(installed, 'bundle/main.js'), ...args.split(' ')],
      options,
    );
    expect(stdout).not.toMatch(/^error:/m);
    return stdout.split(/^\(\d+\) .*\n/m).slice(1);
  };
  const lineOf = (file: string, text: string): string => {
    const lines = fs.readFileSync(new URL(`../../../../${file}`, import.meta.url), 'utf8').split('\n');
    return `${file}:${lines.findIndex((each) => each.includes(text)) + 1}`;
  };

  const planted = lineOf('scenarios/src/raft/zoo/commit.ts', 'mayCommit');
  const heartbeat = lineOf('barkfs-nodes/src/raft/program.ts', 'return onHeartbeatDue');
  const [, , , stack, , , stopped, listing, locals, both] = answersOf('debug raft/figure-8 --bug R1 --seed 0', [
    'violation',
    `break ${planted}`,
    'reverse',
    'bt',
    'delete',
    `break ${heartbeat}`,
    'reverse',
    'frame',
    'locals',
    'break replication.ts:100',
  ]);
  expect(stack).toContain(`mayCommit (node_modules/barksim/bundle/sources/${planted})`);
  expect(stack).toMatch(/advanceCommitIndex \(.*raft\/replication\.ts:\d+\)/);
  expect(stopped).toContain(`  onTimer (node_modules/barksim/bundle/sources/${heartbeat})`);
  expect(listing).toContain('state: RaftState');
  expect(locals!.match(/(?<=^ {2})\S+/gm)).toEqual(['core', 'state', 'timer', 'host']);
  expect(both).toContain('raft/replication.ts:');

  const { stdout } = await barksim(['debug', 'barkfs/swarm', '--until', '1s'], { input: 'next cs1 message\ninto\n' });
  const [inBarkfs] = /barkfs-nodes\/src\/barkfs\/.*\.ts(?=:\d+)/.exec(stdout)!;
  expect(fs.existsSync(path.join(installed, 'bundle/sources', inBarkfs))).toBe(true);
});
