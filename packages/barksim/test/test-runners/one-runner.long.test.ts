/** The command line and the test runners reach the same verdict. */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { withinProject } from '@barksim/project';
import { describe, expect, it } from 'vitest';
import { filesIn, testProject, workingDirectory } from '../../../../testing/test-kit.ts';
import { assertHoldsInProject, barksim, LIBRARY, spawnBarksim, type Ended } from '../support/run-barksim.ts';

function write(file: string, text: string): string {
  const absolute = path.join(workingDirectory(), file);
  fs.writeFileSync(absolute, `import * as barksim from '${LIBRARY}';\n${text}`);
  return absolute;
}

function writeScenario(start: string): void {
  write(
    'case.sim.mjs',
    `let boots = 0;
    const node = barksim.program({
      start(node) { boots += 1; ${start}; node.after(1, 'tick'); return {}; },
      timers: { tick() {} },
    });
    const rules = { disable: ['checks/exist'] };
    export default barksim.defineScenario({ name: 'case', nodes: { node }, faults: [], rules });`,
  );
}

const runScript = (text: string): Promise<Ended> => spawnBarksim([], { main: write('script.mjs', text) });
const fuzz = (...options: string[]): Promise<Ended> => barksim(['fuzz', 'case', ...options]);

describe('fuzz and assertHolds', () => {
  it('both report state that leaks between runs, instead of the violation that it causes', async () => {
    writeScenario(`if (boots > 1) throw new Error('booted before'); node.after(boots, 'tick')`);
    const campaign = await fuzz('--seeds', '1');
    const test = await assertHoldsInProject('case').catch(String);
    expect(campaign).toMatchObject({ status: 3, stderr: expect.stringMatching(/^Nondeterminism: /m) });
    expect(campaign.stdout).toContain('case: nondeterminism in');
    expect(test).toContain('SimulationError: Nondeterminism: ');
    expect(filesIn('.').filter((name) => name.endsWith('.small.json'))).toEqual([]);
  });

  it('both refuse a call that only strict runs notice', async () => {
    writeScenario('process.env.HOME');
    const campaign = await fuzz('--seeds', '3');
    const test = await assertHoldsInProject('case').catch(String);
    expect(campaign).toMatchObject({
      status: 2,
      stdout: '',
      stderr: expect.stringMatching(/^barksim: .*process\.env/m),
    });
    expect(test).toMatch(/process\.env/);
  });
});

it('a strict run can use node:http2, even though traps wrap Node.js functions', async () => {
  fs.writeFileSync(path.join(workingDirectory(), 'server.mjs'), "import 'node:http2'; setTimeout(() => {}, 1);");
  const ended = await spawnBarksim(['run', 'server=server.mjs', '--strict', '--disable', 'process/takes-part']);
  expect(ended).toMatchObject({ status: 0, stderr: '' });
});

describe('barksim/jest', () => {
  const { assertHolds } = createRequire(import.meta.url)('../../bundle/jest.cjs');
  const check = (scenario: unknown): Promise<void> =>
    withinProject(testProject(), () => assertHolds(scenario, { seeds: 1, shrink: false }));

  it('runs a scenario file in a child process, and rejects with its report', async () => {
    writeScenario('');
    await check('case.sim.mjs');
    writeScenario("throw new Error('no boot')");
    const url = pathToFileURL(path.join(workingDirectory(), 'case.sim.mjs'));
    expect(await check(url).catch(String)).toMatch(/SimulationError: case [^]*no boot/);
  });

  it('refuses a scenario object, and says what to write', async () => {
    await expect(check({ name: 'case' })).rejects.toThrow("write assertHolds('sim/store.sim.ts')");
  });
});

describe('a script', () => {
  it('fails and points to the call if it does not await assertHolds', async () => {
    writeScenario('');
    const { status, stderr } = await runScript("barksim.assertHolds('case');");
    expect(status).toBe(1);
    expect(stderr).toMatch(/Error: the result of assertHolds was not awaited[^]*script\.mjs:2:/);
  });

  it('can run a process after an await', async () => {
    fs.writeFileSync(path.join(workingDirectory(), 'main.mjs'), 'await new Promise((end) => setTimeout(end, 5));');
    const { stdout } = await runScript(`
      const nodes = { main: barksim.nodeProcess('./main.mjs') };
      const scenario = barksim.defineScenario({ name: 'one', faults: [], nodes });
      await null;
      console.log((await barksim.runSeed(scenario, '0')).verdict);`);
    expect(stdout).toBe('pass\n');
  });
});
