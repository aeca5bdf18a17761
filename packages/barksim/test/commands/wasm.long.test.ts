/** Tests the commands with WebAssembly nodes. */
import fs from 'node:fs';
import path from 'node:path';
import createWabt from 'wabt';
import { expect, it } from 'vitest';
import { workingDirectory } from '../../../../testing/test-kit.ts';
import { installPackages } from '../support/install-packages.ts';
import { barksim, failureFilesIn, parsed } from '../support/run-barksim.ts';

const SCENARIO = `
  import { defineScenario } from 'barksim';
  import { wasmNode } from 'barksim';
  const nodes = { n: [2, wasmNode('guest.wasm', { messageTypes: [] })] };
  const rules = { disable: ['checks/exist'] };
  export default defineScenario({ name: 'ticks', nodes, faults: ['crash', 'pause'], duration: '2s', rules });
`;

/** Writes a project whose guest sets a repeating timer and executes `instructions` on the fifth tick after boot. */
async function writeProject(instructions: string): Promise<void> {
  const effect = JSON.stringify({ effect: 'timer', name: 'tick', afterMicros: 100_000 });
  const text = `(module
    (import "barksim" "emit" (func $emit (param i32 i32)))
    (memory (export "memory") 1)
    (global $ticks (mut i32) (i32.const 0))
    (data (i32.const 0) ${JSON.stringify(effect)})
    (func (export "inbox") (param i32) (result i32) (i32.const 1000))
    (func (export "step")
      (if (i32.eq (global.get $ticks) (i32.const 5)) (then ${instructions}))
      (global.set $ticks (i32.add (global.get $ticks) (i32.const 1)))
      (call $emit (i32.const 0) (i32.const ${effect.length}))))`;
  const { buffer } = (await createWabt()).parseWat('guest.wat', text).toBinary({});
  installPackages();
  const files = { 'package.json': '{"type":"module"}', 'guest.wasm': buffer, 'ticks.sim.ts': SCENARIO };
  for (const [name, content] of Object.entries(files)) fs.writeFileSync(path.join(workingDirectory(), name), content);
}

it('a trap is found by workers, shrunk, replayed, debugged and viewed', async () => {
  await writeProject('unreachable');
  const found = await barksim(['fuzz', 'ticks.sim.ts', '--seeds', '1..8', '--workers', '2', '--out', 'found']);
  expect(found).toMatchObject({ status: 1, stdout: expect.stringMatching(/n\d traps: unreachable/) });
  const file = `found/${failureFilesIn('found')[0]}`;
  expect(await barksim(['shrink', file])).toMatchObject({ status: 1 });
  expect((await barksim(['replay', file])).stdout).toMatch(/n\d traps: unreachable/);
  const debugged = await barksim(['debug', file], { input: 'violation\nback\nstate n1\n' });
  expect(debugged).toMatchObject({ status: 0, stdout: expect.stringContaining('exposed') });
  expect(await barksim(['view', file, '--out', 'page.html'])).toMatchObject({ status: 0 });
});

it('an infinite loop is reported with its node', async () => {
  await writeProject('(loop (br 0))');
  const { error } = parsed(await barksim(['fuzz', 'ticks.sim.ts', '--workers', '1', '--seed-time', '1s', '--json']));
  expect(error.message).toMatch(/infinite loop.* in n\d's timer handler/);
});
