import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { Timeline, type Failure } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { targetOfFailure, type DebugTarget } from '../src/index.ts';
import { buildFolder } from './support/compile.ts';
import { answerTo } from './support/debug-script.ts';
import { relayScenario } from './support/relay-scenario.ts';

const scenario = relayScenario(25);
const target: DebugTarget = { scenario, seed: '7' };

describe('branch', () => {
  it('summarizes what would have happened in one line', async () => {
    const dropped = await answerTo(target, 'next rumor', 'branch drop');
    expect(dropped).toMatch(/^drop-\d+ {2}without n\d's rumor to n\d: /);
    expect(await answerTo(target, 'branch without partition')).toMatch(
      /^without-partition-1 {2}without the partition fault /,
    );
  });

  it("removes a shrunk failure's drops but keeps its other interventions", async () => {
    const interventions = [
      { on: 'n1>n2 rumor #1', action: 'drop' },
      { on: 'n2>n3 rumor #1', action: 'drop' },
      { on: 'n3>n1 rumor #1', action: 'duplicate' },
    ] as const;
    const shrunk = { ...target, plan: { ...new Timeline(scenario, '7').plan, faults: [], interventions } };
    const file = join(buildFolder('branches'), 'without-drop.json');
    rmSync(file, { force: true });
    expect(await answerTo(shrunk, 'branch without')).toContain('expected one of drop, duplicate');
    expect(await answerTo(shrunk, 'branch without drop', `save without-drop ${file}`)).toBe(`Wrote ${file}.`);
    expect((JSON.parse(readFileSync(file, 'utf8')) as Failure).plan.interventions).toEqual([interventions[2]]);
  });

  it.each([
    ['branch', 'missing change: expected one of drop, delay'],
    ['branch dorp', "unknown change 'dorp'; did you mean drop?"],
    ['branch drop n2', "unexpected word 'n2' after drop"],
    ['branch delay 200', "invalid delay '200': expected a time such as 200ms or 1.5s"],
    ['branch without pause', 'no pause in this run: expected one of crash, partition'],
    ['branch fire', 'event 0 does not handle a timer'],
    ['compare x', 'no branches yet; type `help branch`'],
  ])('explains the error in: %s', async (command, message) => {
    expect(await answerTo(target, command)).toContain(`error: ${message}`);
  });
});

describe('a branch', () => {
  it('can be listed, and compared with the run or another branch', SLOW, async () => {
    const commands = ['goto 30', 'branch crash n1', 'branch crash n2'];
    expect((await answerTo(target, ...commands, 'branches')).split('\n')).toHaveLength(2);
    const [left, right] = (await answerTo(target, ...commands, 'compare crash-n1-30')).split('\n');
    expect(left).toMatch(/^crash-n1-30 {2}#\d+ .* fault crash {2}on n1/);
    expect(right).toMatch(/^run {10}#\d+ /);
    expect(await answerTo(target, ...commands, 'compare crash-n1-30 crash-n2-30')).toMatch(
      /^crash-n1-30 {2}#(\d+) .*\ncrash-n2-30 {2}#\1 /,
    );
  });

  it('can be saved as a failure file', SLOW, async () => {
    const file = join(buildFolder('branches'), 'saved.json');
    rmSync(file, { force: true });
    const commands = ['next rumor', 'branch delay 1ms'];
    const name = (await answerTo(target, ...commands)).split(' ')[0];
    expect(await answerTo(target, ...commands, `save ${name} ${file}`)).toBe(`Wrote ${file}.`);
    const failure = JSON.parse(readFileSync(file, 'utf8')) as Failure;
    expect(failure.plan.interventions).toMatchObject([{ action: 'delay', delayMicros: 1_000 }]);
    expect(await answerTo(targetOfFailure(scenario, failure), 'where')).toContain('relay/modest');
    expect(await answerTo(target, ...commands, `save ${name} ${file}`)).toContain('already exists: choose');
  });
});
