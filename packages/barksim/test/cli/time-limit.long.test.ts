/** Tests runs that exceed their time limit. Each would run forever, so the results don't depend on machine speed. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { filesIn, workingDirectory } from '../../../../testing/test-kit.ts';
import { barksim, parsed, spawnBarksim } from '../support/run-barksim.ts';
import { writeTinyProject } from '../support/tiny-project.ts';

/** `spin` loops forever without triggering barksim's loop counter, and `work` takes a few milliseconds. */
const PRELUDE = `
  import { AsyncResource } from 'node:async_hooks';
  interface Types { are: 'removed' }
  console.log('starts');
  function spin() { const all = new Set([1]); for (const one of all) all.delete(one), all.add(one); }
  function work() { for (const one of new Uint8Array(300_000)) Math.sqrt(one); }
`;

const PROGRAMS = {
  slow: 'setInterval(work, 1);',
  scope: "setTimeout(() => new AsyncResource('inner').runInAsyncScope(spin), 100);",
  reaction: 'setTimeout(async () => { await null; spin(); }, 100);',
  queued: `setTimeout(() => {
    void Promise.resolve().then(spin);
    void Promise.reject(new Error('unhandled'));
    process.nextTick(spin);
    spin();
  }, 100);`,
};
const LIMIT = ['--faults', 'none', '--seed-time', '1s'];

function readTrace(): any[] {
  const lines = fs.readFileSync(path.join(workingDirectory(), 'run.jsonl'), 'utf8').trimEnd().split('\n');
  return lines.map((line) => JSON.parse(line));
}

beforeEach(() => {
  for (const [name, text] of Object.entries(PROGRAMS))
    fs.writeFileSync(path.join(workingDirectory(), `${name}.ts`), PRELUDE + text);
});

describe('a slow run stops between events', () => {
  const STOPPED = /no result after 1 s of CPU time\. The run was stopped after event \d+, .* --seed-time/;

  it.each(['run', 'debug'])('in %s', async (command) => {
    const { status, stderr } = await barksim([command, 'app=slow.ts', ...LIMIT]);
    expect([status, stderr]).toEqual([4, expect.stringMatching(STOPPED)]);
  });

  it('and keeps its trace', async () => {
    const { stderr } = await barksim(['run', 'app=slow.ts', '--trace', 'run.jsonl', ...LIMIT]);
    expect(stderr).toContain(`stopped after event ${readTrace().at(-1).i},`);
  });

  it('in a worker', async () => {
    const ended = await barksim(['fuzz', 'app=slow.ts', '--workers', '1', '--json', ...LIMIT]);
    expect(parsed(ended)).toMatchObject({ verdict: 'timeout', error: { message: expect.stringMatching(STOPPED) } });
    expect(ended.status).toBe(4);
  });
});

// Terminating a handler can leave Node.js in a bad state, so use a real process to check that it exits cleanly.
it.each(['scope', 'reaction', 'queued'])(
  'a handler that never returns is terminated and reported: %s',
  async (name) => {
    const { status, stdout, stderr } = await spawnBarksim(['run', `app=${name}.ts`, ...LIMIT]);
    expect(stdout).toContain(`starts (${name}.ts:4)`);
    expect([status, stderr]).toEqual([4, expect.stringContaining(`infinite loop. It is in spin (${name}.ts:5)`)]);
  },
);

describe('a run that never finishes', () => {
  beforeEach(writeTinyProject);

  it('is stopped after --seed-time, with a message that points to the loop', async () => {
    const ended = await barksim(['run', 'odd/spinning', '--seed-time', '100ms', '--trace', 'run.jsonl', '--json']);
    expect(ended.status).toBe(4);
    expect(ended.stderr).toMatch(/cannot run odd\/spinning, seed 0: .*0\.1 s of .*in build \(.*tiny\.sim\.mjs:\d+\)/);
    expect(parsed(ended)).toMatchObject({ verdict: 'error', violations: [] });
    expect(filesIn('.').filter((name) => !/\.(mjs|ts)$/.test(name))).toEqual([]);
  });

  it('cannot be debugged', async () => {
    const ended = await barksim(['debug', 'odd/spinning', '--seed-time', '100ms']);
    expect(ended).toMatchObject({
      status: 4,
      stdout: '',
      stderr: expect.stringMatching(/in build \(.*tiny\.sim\.mjs:\d+\)/),
    });
  });
});
