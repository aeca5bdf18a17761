import fs from 'node:fs';
import { failureOf, runSeed, type Focus, type Story } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { targetOfFailure, type DebugTarget } from '../src/index.ts';
import { runScript } from './support/debug-script.ts';
import { Editor } from './support/editor.ts';
import { EmulatedTerminal } from './support/emulated-terminal.ts';
import { relayScenario } from './support/relay-scenario.ts';

const scenario = relayScenario(12);
const failure = failureOf(scenario, runSeed(scenario, '4'))!;
const violation = failure.violation.eventIndex;

const file = 'test/support/relay-scenario.ts';
const line =
  fs
    .readFileSync(file, 'utf8')
    .split('\n')
    .findIndex((text) => text.includes('host.sendWhenDurable')) + 1;
const focus: Focus = { eventIndex: 33, node: 'n2', place: { file, line } };

function withFocus(places: Pick<Story, 'focus'>): DebugTarget {
  return { ...targetOfFailure(scenario, failure), story: { lines: [], nodes: [], ...places } };
}

async function firstEventOf(target: DebugTarget): Promise<number> {
  const { transcript } = await runScript(target, ['quit']);
  return Number(/^\((\d+)\) quit/m.exec(transcript)![1]);
}

describe("a failure opens at its story's focus", () => {
  const target = withFocus({ focus });
  const reason = `The report points at event 33. To go to the violation at event ${violation}, `;
  const source = new RegExp(`^> +${line} +host\\.sendWhenDurable`, 'm');

  it('at the prompt', async () => {
    const [greeting, atViolation] = (await runScript(target, ['violation'])).transcript.split('(33) violation\n');
    expect(greeting).toContain(`${reason}type \`violation\`.\n#33 `);
    expect(greeting).toMatch(source);
    expect(atViolation).not.toMatch(source);
  });

  it('on the screen', async () => {
    const terminal = new EmulatedTerminal([{ target, description: 'relay' }], 100, 30);
    const first = (await terminal.lines()).join('\n');
    expect(first).toMatch(/^› *#33 /m);
    expect(first).toContain(`${reason}press v.`);
    expect(first).toMatch(source);
    await terminal.press('v');
    const second = (await terminal.lines()).join('\n');
    expect(second).toMatch(new RegExp(`^› *#${violation} `, 'm'));
    expect(second).not.toContain(reason);
  });

  it('in an editor', async () => {
    const editor = new Editor(target);
    await editor.request('launch');
    await editor.request('configurationDone');
    expect((await editor.event('stopped')).description).toContain('event 33,');
    expect((await editor.request('exceptionInfo')).description).toContain(`${reason}click Continue.`);
    expect((await editor.event('output')).output).toContain(reason);
    await editor.request('continue');
    expect((await editor.event('stopped')).description).toContain(`event ${violation},`);
    expect((await editor.request('exceptionInfo')).description).not.toContain(reason);
  });
});

it('a story without a focus opens at the violation', async () => {
  expect(await firstEventOf(withFocus({}))).toBe(violation);
});

it('rebuilds the story instead of using the one in the failure file', async () => {
  const target = targetOfFailure(scenario, { ...failure, story: { lines: [], nodes: [], focus } });
  expect(await firstEventOf(target)).toBe(violation);
});
