import { fileURLToPath } from 'node:url';
import type { Scenario } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import type { ScreenRun } from '../src/index.ts';
import { EmulatedTerminal } from './support/emulated-terminal.ts';
import { relayScenario } from './support/relay-scenario.ts';

/** To update it: npx vitest run screen -u */
const GOLDEN = fileURLToPath(new URL('./golden/screens.txt', import.meta.url));

const failing: ScreenRun = { target: { scenario: relayScenario(12), seed: '4' }, description: 'relay, smallest run' };
const passing: ScreenRun = { target: { scenario: relayScenario(Infinity), seed: '4' }, description: 'relay, no limit' };

describe('the screen', () => {
  it('matches the golden file', async () => {
    const terminal = new EmulatedTerminal([failing, passing], 80, 24);
    const screens: string[] = [];
    const record = async (...keys: readonly string[]): Promise<void> => {
      await terminal.press(...keys);
      screens.push(
        `keys: ${keys.join(' ') || 'none'}`,
        ...(await terminal.lines()).map((line) => `| ${line}`.trimEnd()),
        '',
      );
    };
    await record();
    await record('up', 'up');
    await record('space');
    await record('w');
    await record('left');
    await record('right');
    await record(':', 'state n2 ru', 'tab');
    await record('enter');
    await record('/', 'n1 crash', 'enter');
    await record('tab');
    await record('r');
    await expect(screens.join('\n')).toMatchFileSnapshot(GOLDEN);
  });

  it('fills the terminal after a resize without overflowing', async () => {
    const terminal = new EmulatedTerminal([failing], 80, 24);
    for (const [columns, rows] of [
      [200, 50],
      [40, 10],
      [20, 5],
    ] as const) {
      terminal.resize(columns, rows);
      const lines = await terminal.lines();
      expect(lines).toHaveLength(rows);
      expect(lines[0]).toMatch(/^relay, smallest/);
      expect(lines.at(-1)).toMatch(/^↑↓ event/);
    }
  });

  it('shows the same text with colors enabled', async () => {
    const [plain, colored] = [false, true].map((hasColor) => new EmulatedTerminal([failing], 80, 24, hasColor));
    expect(await colored!.lines()).toEqual(await plain!.lines());
  });

  it('explains its keys and commands', async () => {
    const terminal = new EmulatedTerminal([failing], 80, 60);
    await terminal.press('?');
    const lines = await terminal.lines();
    expect(lines).toContain('tab          switch between the story (key events only) and all events');
    expect(lines).toContainEqual(expect.stringMatching(/^ {2}step \[n\] \(s\) +go forward/));
  });

  it('returns to the story from an event outside it', async () => {
    const terminal = new EmulatedTerminal([failing], 80, 24);
    await terminal.press(':', 'goto 107', 'enter');
    expect((await terminal.lines())[0]).toContain('all events, event 107');
    await terminal.press('tab');
    expect((await terminal.lines())[0]).toContain('story, event 106');
  });

  it('shows the event that a command moves to', async () => {
    const terminal = new EmulatedTerminal([failing], 80, 24);
    await terminal.press(':', 'goto 33', 'enter');
    expect(await terminal.lines()).toContainEqual(expect.stringMatching(/^› ?#33 /));
  });
});

describe('the terminal is restored', () => {
  it.each([['q'], ['ctrl-c'], [':', 'quit', 'enter']])('after %s', async (...keys) => {
    const terminal = new EmulatedTerminal([failing], 80, 24);
    expect(terminal.isRaw).toBe(true);
    expect(await terminal.isRestored()).toBe(false);
    await terminal.press(...keys);
    await terminal.ended;
    expect(terminal.isRaw).toBe(false);
    expect(await terminal.isRestored()).toBe(true);
  });

  it('after an error', async () => {
    const scenario = relayScenario(Infinity);
    const build: Scenario['build'] = (plan) => {
      const spec = scenario.build(plan);
      const narrator = {
        get replica(): never {
          throw new Error('this narrator is broken');
        },
      };
      return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, narrator })) };
    };
    const target = { scenario: { ...scenario, build }, seed: '4' };
    const terminal = new EmulatedTerminal([{ target, description: 'broken' }], 80, 24);
    await expect(terminal.ended).rejects.toThrow('this narrator is broken');
    expect(terminal.isRaw).toBe(false);
    expect(await terminal.isRestored()).toBe(true);
  });
});
