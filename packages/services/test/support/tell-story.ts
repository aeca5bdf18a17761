/** Builds stories for small programs. Uses the built package so that `servers` tests can add their own nodes. */
import fs from 'node:fs';
import path from 'node:path';
import { defineScenario } from '@barksim/authoring';
import { withStory } from '@barksim/debugger';
import { nodeProcess, type NodeProcess, type ProcessOptions } from '@barksim/services';
import { callFromEventLoop, failureOf, runSeed, type Fault, type Scenario } from '@barksim/sim-core';
import { vi } from 'vitest';
import { temporaryFolder } from '../../../../testing/test-kit.ts';

/** A package that defers its calls until the caller is no longer on the stack. */
const CLIENT = `import net from 'node:net';
  export async function send(text) {
    const socket = net.connect(6379, 'redis');
    await new Promise((resolve) => socket.on('connect', resolve));
    await new Promise((resolve) => socket.on('data', resolve).write(text + '\\r\\n'));
  }
  export const poll = (work) => setInterval(work, 5000);`;
export const USE_CLIENT = `import { poll, send } from 'client/index.mjs';`;

/** Runs each program or server on its own node. Paths are shortened to file names. */
export async function storyOf(
  programs: Readonly<Record<string, string | NodeProcess>>,
  faults: readonly Fault[] = [],
  options: ProcessOptions = {},
): Promise<string[]> {
  const folder = temporaryFolder('programs-');
  fs.mkdirSync(path.join(folder, 'node_modules/client'), { recursive: true });
  fs.writeFileSync(path.join(folder, 'node_modules/client/index.mjs'), CLIENT);
  const nodes = Object.entries(programs).map(([name, text]) => {
    if (typeof text !== 'string') return [name, text];
    fs.writeFileSync(path.join(folder, `${name}.mjs`), text);
    return [name, nodeProcess(path.join(folder, `${name}.mjs`), options)];
  });
  // A stuck database call is only a warning.
  const rules = { failOnWarnings: true };
  const plain = defineScenario({ name: 'story', nodes: Object.fromEntries(nodes), faults: [], rules });
  const scenario: Scenario = { ...plain, draw: (...args) => ({ ...plain.draw(...args), faults }) };
  const { story } = await callFromEventLoop(() => {
    const failure = failureOf(scenario, runSeed(scenario, '1'))!;
    // Spies should only count calls made while building the story.
    vi.clearAllMocks();
    return withStory(scenario, failure);
  });
  return story!.lines.map(({ text }) => text.replaceAll(/[^\s(]*\/(?:programs-\w+|node_modules)\//g, ''));
}

export const STAY = 'setInterval(() => {}, 60_000);';
export const failsAfter = (millis: number): string =>
  `setTimeout(() => { throw new Error('job7 is lost') }, ${millis});`;
