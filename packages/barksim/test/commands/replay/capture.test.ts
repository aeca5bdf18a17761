/** Tests the commands that read a capture. A simulated cluster writes it, so it is the same every time. */
import fs from 'node:fs';
import path from 'node:path';
import { findScenario } from '@barksim/scenarios';
import {
  learnAndDraw,
  CAPTURE_FORMAT,
  captureProgram,
  runSeed,
  type Scenario,
  type WorldView,
} from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { SLOW, workingDirectory } from '../../../../../testing/test-kit.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';

/** Writes a capture. With bug S5, a primary confirms a write before the last replica has it. */
function capture(bug?: string, header: object = { bug }): void {
  const scenario = findScenario('barkfs/captured')!;
  const plan = learnAndDraw(scenario, '0');
  const spec = scenario.build(plan, bug);
  const nodes = spec.nodes.map(({ name }) => name);
  const files = nodes.map((node): unknown[] => [
    { format: CAPTURE_FORMAT, scenario: scenario.name, nodes, node, boot: 1, diskPosition: 0, ...header },
  ]);
  let view: WorldView;
  const build: Scenario['build'] = () => ({
    ...spec,
    nodes: spec.nodes.map((node, id) => {
      // The clock skew is larger than the message delay.
      const nowMicros = (): number => view.nowMicros - id * 100;
      const write = (entries: unknown): void => void files[id]!.push(entries);
      return { ...node, program: captureProgram(node.program, { boot: 1, write, nowMicros, diskPosition: () => 0 }) };
    }),
    disk: { syncMinMicros: 1, syncMaxMicros: 1 },
    network: { defaults: { ...spec.network.defaults, delay: { kind: 'uniform', minMicros: 1, maxMicros: 50 } } },
    observer(given) {
      view = given;
      return { afterEvent() {}, save() {}, load() {} };
    },
  });
  runSeed({ ...scenario, build }, '0', { plan: { ...plan, interventions: SLOW_REPLICA } });
  fs.mkdirSync(path.join(workingDirectory(), 'capture'));
  for (const [id, lines] of files.entries())
    fs.writeFileSync(fileOf(nodes[id]!), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
}

const SLOW_REPLICA = ['cs1>cs2', 'cs2>cs3', 'cs3>cs1'].map(
  (link) => ({ on: `${link} mutation #1`, action: 'delay', delayMicros: 50_000 }) as const,
);

const fileOf = (node: string): string => path.join(workingDirectory(), 'capture', `${node}.1.jsonl`);

it('replays and steps through a capture from a correct cluster', async () => {
  capture();
  expect(await barksim(['replay', 'capture'])).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('No property was violated'),
  });
  const debugged = await barksim(['debug', 'capture'], { input: 'goto 300\nback 3\nstate cs1\n' });
  expect(debugged).toMatchObject({ status: 0, stdout: expect.stringContaining('replicas') });
});

it('saves a violation and shrinks it to the inputs that cause it', SLOW, async () => {
  capture('S5');
  const { verdict, file } = parsed(await barksim(['replay', 'capture', '--json']));
  expect(verdict).toBe('violation');
  const shrunk = parsed(await barksim(['shrink', file, '--max-events', '200000', '--json']));
  const { plan } = JSON.parse(fs.readFileSync(path.join(workingDirectory(), shrunk.file), 'utf8'));
  expect(plan.schedule).toBeUndefined();
  expect(plan.inputs.map(({ timer }: any) => timer.operation.f)).toEqual(['create', 'write']);
});

it('reports code that diverges from the capture, and missing files', async () => {
  capture('S5', {});
  expect((await barksim(['replay', 'capture'])).stdout).toContain('diverged from the capture');
  fs.rmSync(fileOf('cs2'));
  expect(await barksim(['replay', 'capture'])).toMatchObject({
    status: 2,
    stderr: expect.stringContaining('cs2.1.jsonl is missing'),
  });
});
