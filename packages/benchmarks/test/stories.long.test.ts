/** Checks the stories for a sample of the planted mistakes. `npm run zoo:stories` checks and scores all of them. */
import { spawnSync, type SpawnSyncReturns } from 'node:child_process';
import fs from 'node:fs';
import { Timeline } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../../../testing/test-kit.ts';
import { MISTAKES, type StateMachineRun } from '../src/stories/planted-runs.ts';
import { explainRun, isWrong } from '../src/stories/wrong-events.ts';

/** A varied selection of known bugs with short runs. */
const BUGS = ['E1', 'R7', 'M1', 'M14', 'F3', 'X6', 'B19', 'S5', 'L1', 'C4'];

describe.each(['Raft', 'BarkFS', 'course'])('%s', (group) => {
  const mistakes = MISTAKES[group]!;
  const sample = mistakes.filter(({ name }, index) => (group === 'course' ? index % 10 === 0 : BUGS.includes(name)));

  it.each(sample)('$name has a story that includes its focus event', ({ load }) => {
    const { lines, focus } = explainRun(load(temporaryFolder('story-')) as StateMachineRun).story!;
    expect(lines.map(({ eventIndex }) => eventIndex)).toContain(focus?.eventIndex);
  });

  it('events in the correct programs do not count as wrong', () => {
    const { correct, seed } = mistakes[0]!.load(temporaryFolder('story-')) as StateMachineRun;
    const timeline = new Timeline(correct, seed);
    expect([1, 2, 3, 5, 8].filter((index) => isWrong({ scenario: correct, correct, seed }, timeline, index))).toEqual(
      [],
    );
  });
});

/** Returns the first mistake with this prefix whose story, according to the stored lists, does or doesn't show it. */
function firstMistake(group: string, prefix: string, isShown: boolean): string {
  const misses = fs.readFileSync(`golden/stories-without-cause/${group.toLowerCase()}.txt`, 'utf8').split('\n');
  return MISTAKES[group]!.find(({ name }) => name.startsWith(prefix) && misses.includes(name) !== isShown)!.name;
}

function scoreStories(...names: string[]): SpawnSyncReturns<string> {
  return spawnSync(process.execPath, ['dist/stories/main.js', ...names], { encoding: 'utf8' });
}

it('npm run zoo:stories reports whether a story shows the mistake', () => {
  expect(scoreStories(firstMistake('Raft', '', true), firstMistake('course', '', false))).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^\S+: \d+ lines, (shows|points at) the mistake\n.* misses the mistake\n$/),
  });
});

it("npm run zoo:stories finds wrong events in the protocol zoo's state machines and processes", () => {
  const names = [firstMistake('tuning', 'raft/', true), firstMistake('tuning-shrunk', 'bank/', true)];
  expect(scoreStories(...names)).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^(\S+: \d+ lines, (shows|points at) the mistake\n){2}$/),
  });
});
