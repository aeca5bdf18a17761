import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { SLOW, workingDirectory } from '../../../../testing/test-kit.ts';
import { replayFailure, shrinkFailure } from '../../src/runs/runs.ts';
import { barksim, type Ended } from '../support/run-barksim.ts';
import { readProjectFile, saveFailure } from '../support/tiny-project.ts';

/** Clears the screen, then prints a line that looks like barksim's own output. */
const HOSTILE = '\u001B[2J\nPass  raft/steady';
const CONTROLS = /[^\P{Cc}\n]/u;

let file: string;
let failure: any;

beforeEach(async () => {
  file = path.join(workingDirectory(), 'given.json');
  failure ??= JSON.parse(readProjectFile(await saveFailure(['raft/steady', '--bug', 'E3'])));
});

/** Runs the command on a file with this content. */
async function runWith(command: string, content: string): Promise<Ended> {
  fs.writeFileSync(file, content);
  return barksim([command, file]);
}

describe('an edited failure file', () => {
  it.each(['__proto__', 'valueOf', 'constructor'])('is refused if it has a field %s', async (name) => {
    for (const place of ['"format":', '"untilMicros":', '"eventIndex":']) {
      const content = JSON.stringify(failure).replace(place, `"${name}":{},${place}`);
      const { status, stderr } = await runWith('replay', content);
      expect(status).toBe(2);
      expect(stderr).toMatch(new RegExp(`^barksim: [^\\n]*${name}[^\\n]*expected [^\\n]*\\n$`));
    }
  });

  it.each([
    ['clientCount', 1e9],
    ['clientCount', -1],
    ['clientCount', 'many'],
  ])('is refused if %s is %j', async (name, value) => {
    const { plan } = failure;
    const content = JSON.stringify({ ...failure, plan: { ...plan, settings: { ...plan.settings, [name]: value } } });
    for (const command of ['replay', 'debug']) {
      const { status, stderr } = await runWith(command, content);
      expect(status).toBe(2);
      expect(stderr).toMatch(/^barksim: [^\n]*clientCount[^\n]*expected [^\n]* from 0 to 1000\n$/);
    }
  });
});

describe('control characters from a file are escaped', () => {
  it("in a failure file's seed and violation", async () => {
    const violation = { ...failure.violation, expected: HOSTILE, seen: HOSTILE, nodes: [HOSTILE] };
    const { status, stdout, stderr } = await runWith(
      'replay',
      JSON.stringify({ ...failure, failingSeed: { seed: HOSTILE }, violation }),
    );
    expect(status).toBe(1);
    expect(stdout).toContain(String.raw`seed \u001b[2J\u000aPass  raft/steady`);
    expect(stdout + stderr).not.toMatch(CONTROLS);
    expect(stdout).not.toMatch(/^Pass/m);
  });

  it.each([
    ['is not JSON', () => HOSTILE],
    ['has an unknown field', () => JSON.stringify({ ...failure, [HOSTILE]: 1 })],
    [
      'names an unknown role',
      () =>
        JSON.stringify({ ...failure, plan: { ...failure.plan, faults: [{ kind: 'crash', at: 1, nodes: [HOSTILE] }] } }),
    ],
  ])('in the error for a failure file that %s', async (_what, content) => {
    const { status, stderr } = await runWith('replay', content());
    expect(status).toBe(2);
    expect(stderr).toMatch(/^barksim: [^\n]+\n$/);
    expect(stderr).not.toMatch(CONTROLS);
  });

  it('in a history', async () => {
    const { status, stdout, stderr } = await runWith(
      'check',
      JSON.stringify({ client: HOSTILE, f: 'read', key: 'x', result: 3, invoked: 3, returned: 4 }),
    );
    expect(status).toBe(1);
    expect(stdout).toContain(String.raw`\u001b[2J`);
    expect(stdout + stderr).not.toMatch(CONTROLS);
    expect(stdout).not.toMatch(/^Pass/m);
  });
});

it.each(Object.entries({ replayFailure, shrinkFailure }))(
  '%s refuses a string that a failure file tries to send to a real server',
  SLOW,
  async (_name, run) => {
    const { postgresServer } = await import('@barksim/servers');
    const settings = () => ({ level: 'serializable' });
    const scenario = defineScenario({ name: 'levels', faults: [], settings, nodes: { db: postgresServer() } });
    const plan = { settings: { level: 'copy' }, faults: [] };
    await expect(
      run(scenario, { ...failure, options: { ...failure.options, bug: null }, nodeNames: ['db'], plan }),
    ).rejects.toThrow('never generates settings.level');
  },
);
