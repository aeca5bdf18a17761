/** Tests how many times a run with processes is executed to build its page, and why once is not enough. */
import fs from 'node:fs';
import path from 'node:path';
import { defineScenario, eventually, type Check } from '@barksim/authoring';
import { withStory } from '@barksim/debugger';
import { nodeProcess } from '@barksim/services';
import { callFromEventLoop, failureOf, runSeed, type Fault, type Scenario } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../testing/test-kit.ts';
import { precomputeRun } from '../src/index.ts';

const APP = `setInterval(() => console.log('working'), 10);
  setTimeout(() => { throw new Error('job7 is lost'); }, 55);`;

function scenarioOf(program: string, checks: Check[] = []): Scenario {
  const file = path.join(temporaryFolder('programs-'), 'app.mjs');
  fs.writeFileSync(file, program);
  return defineScenario({ name: 'app', nodes: { app: nodeProcess(file) }, faults: [], checks });
}

it('building a page takes no more executions than building the story alone', async () => {
  const plain = scenarioOf(APP);
  const faults: Fault[] = [{ kind: 'pause', nodes: [0], at: 15_000, until: 25_000 }];
  let executions = 0;
  const scenario: Scenario = {
    ...plain,
    draw: (...args) => ({ ...plain.draw(...args), faults }),
    // Each execution creates one mask.
    createMask(learned) {
      executions += 1;
      return plain.createMask!(learned);
    },
  };
  const count = <Result>(work: () => Result): Promise<{ result: Result; executions: number }> => {
    executions = 0;
    return callFromEventLoop(() => ({ result: work(), executions }));
  };
  const failure = await callFromEventLoop(() => failureOf(scenario, runSeed(scenario, '1'))!);

  const report = await count(() => withStory(scenario, failure));
  const page = await count(() => precomputeRun(scenario, failure, () => {}));

  // One execution finds the credentials, one is recorded, and one runs without faults.
  expect([report.executions, page.executions]).toEqual([3, 3]);
  expect(page.result.story).toEqual(report.result.story);
});

it('a page shows a failed check on an idle system without including the entire wait', async () => {
  const scenario = scenarioOf(`setInterval(() => console.log('idle'), 1_000);`, [eventually('done', () => false)]);
  const failure = await callFromEventLoop(() => failureOf(scenario, runSeed(scenario, '1'))!);
  const page = await callFromEventLoop(() => precomputeRun(scenario, failure, () => {}));
  expect(page.precomputed?.run.endMicros).toBeLessThan(failure.simulatedMicros);
});

it('a page masks a value that a later SQLite statement reveals as a credential', async () => {
  const scenario = scenarioOf(`import { DatabaseSync } from 'node:sqlite';
    const db = new DatabaseSync(':memory:');
    db.exec('CREATE TABLE users (password TEXT)');
    const value = ['kq83', 'Zr71xw'].join('');
    setTimeout(() => console.log('got', value), 1);
    setTimeout(() => db.prepare('INSERT INTO users (password) VALUES (?)').run(value), 20);
    ${APP}`);
  const page = await callFromEventLoop(() =>
    JSON.stringify(precomputeRun(scenario, failureOf(scenario, runSeed(scenario, '1'))!, () => {})),
  );
  expect(page).toContain('got **********');
  expect(page).not.toContain('kq83Zr71xw');
});

it('a page shows changes to exposed values, with credentials masked', async () => {
  const scenario = scenarioOf(`import { expose } from 'barksim/inside';
    const users = {};
    expose('users', () => users);
    setTimeout(() => (users.ann = { role: 'admin', password: ['kq83', 'Zr71xw'].join('') }), 20);
    ${APP}`);
  const page = await callFromEventLoop(() =>
    precomputeRun(scenario, failureOf(scenario, runSeed(scenario, '1'))!, () => {}),
  );
  const { tables } = page.precomputed!.fields!;
  expect(tables).toMatchObject([{ fields: [{ name: 'users' }], rows: [{ changes: [[{ key: 'ann' }]] }] }]);
  expect(JSON.stringify(tables)).toContain('admin');
  expect(JSON.stringify(tables)).not.toContain('kq83Zr71xw');
});
