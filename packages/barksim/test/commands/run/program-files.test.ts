/** Tests `run` and `fuzz` with program files instead of a scenario. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { SLOW, workingDirectory } from '../../../../../testing/test-kit.ts';
import { barksim, failureFilesIn, parsed } from '../../support/run-barksim.ts';

const PROGRAMS: Readonly<Record<string, string>> = {
  /** Answers every request. */
  'server.ts': `
    import { createServer } from 'node:http';
    createServer((request, response) => response.end(request.headers.host + process.env.GREETING)).listen(80);
  `,
  /** Crashes if the server doesn't respond. */
  'client.ts': `
    import { setTimeout as sleep } from 'node:timers/promises';
    for (;;) {
      await sleep(50);
      console.log(await (await fetch('http://n2')).text());
    }
  `,
  /** Does not answer the third request. */
  'silent.ts': `
    import { createServer } from 'node:http';
    let count = 0;
    createServer((_request, response) => (count += 1) === 3 || response.end()).listen(80);
  `,
  'loops.ts': `
    interface Types { are: 'removed' }
    function loop() { const all = new Set([1]); for (const one of all) all.delete(one), all.add(one); }
    setTimeout(loop, 100);
  `,
};

beforeEach(() => {
  for (const [name, text] of Object.entries(PROGRAMS)) fs.writeFileSync(path.join(workingDirectory(), name), text);
});

const ONE_SEED = ['--seeds', '1', '--faults', 'none', '--no-shrink', '--json'];

describe('with program files, barksim', () => {
  it('runs programs on named hosts', SLOW, async () => {
    const options = ['--env', 'GREETING= says hello', '--faults', 'none', '--seed', '1', '--duration', '500ms'];
    const { status, stdout } = await barksim(['run', 'n1,n2=server.ts', 'client.ts', ...options]);
    expect(stdout).toContain('client    n2 says hello (client.ts:5)');
    expect(status).toBe(0);
  });

  it('saves an uncaught error as a failure that can be replayed', SLOW, async () => {
    const options = ['--faults', 'crash', '--duration', '2s', '--bail', '--no-shrink'];
    const { status, stdout } = await barksim(['fuzz', 'n1,n2=server.ts', 'client.ts', ...options]);
    expect(stdout).toMatch(/seen {6}uncaught TypeError: fetch failed: .+ \(client\.ts:5\)/);
    expect(status).toBe(1);
    const named = ['--programs', 'n1,n2=server.ts', 'client.ts', '--faults', 'crash', '--duration', '2s'];
    const replay = await barksim(['replay', `barksim-failures/${failureFilesIn('barksim-failures')[0]}`, ...named]);
    expect(replay.stdout).toContain('Reproduced: same violation, same event, same fingerprint.');
  });

  it('reports a violation of a built-in rule', SLOW, async () => {
    const { failures } = parsed(await barksim(['fuzz', 'n2=silent.ts', 'client.ts', ...ONE_SEED]));
    expect(failures).toContainEqual(expect.objectContaining({ property: 'process/answers' }));
  });

  it('points to the function with an infinite loop that the loop counter misses', SLOW, async () => {
    const { error } = parsed(
      await barksim(['fuzz', 'loops=loops.ts', '--seed-time', '2s', '--workers', '1', ...ONE_SEED]),
    );
    expect(error.message).toContain('It is in loop (loops.ts:3)');
  });

  it.each([
    [['sever.ts', 'client.ts'], 'unknown program file sever.ts: no such file in '],
    [['n1,n1=server.ts'], 'two processes are named n1: give each a unique name'],
    [['n 1=server.ts'], 'invalid name "n 1" in n 1=server.ts: expected a host name such as n1'],
    [['n1=server.ts', '--stub', 'n2'], 'unknown --stub host "n2"'],
    [['n1=server.ts', '--disable', 'process/answer'], 'unknown rule "process/answer"; did you mean process/answers'],
    [['n1=server.ts', '--env', 'PEERS'], 'invalid --env "PEERS": expected NAME=VALUE'],
    [['n1=server.ts', '--faults', 'crsh'], 'unknown --faults kind "crsh"; did you mean crash?'],
    [['n1=server.ts', '--faults', 'x'], 'unknown --faults kind "x": expected one of isolation, '],
  ])('%j is refused', async (args, message) => {
    const { status, stderr } = await barksim(['fuzz', ...args]);
    expect(stderr).toContain(`barksim: ${message}`);
    expect(status).toBe(2);
  });
});
