import fs from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { workingDirectory } from '../../../../testing/test-kit.ts';
import { barksim, parsed } from '../support/run-barksim.ts';

/** Reaches `caught` only if the engine throws an instance of the same class that the scenario imports. */
const SCENARIO = `
import { defineScenario, program, type Node } from 'barksim';
import { DiskError } from 'barksim/protocols';

const writer = program({
  start(node: Node) {
    node.after(1_000, 'write');
    return {};
  },
  timers: {
    write(_state, node) {
      try {
        node.disk.cell('x').write('too large');
      } catch (error) {
        if (error instanceof DiskError) node.probe.sometimes('caught');
      }
    },
  },
});

export default defineScenario({
  name: 'full',
  nodes: { writer },
  faults: [{ kind: 'disk-full', nodes: ['writer'], at: 0, until: 100_000 }],
});
`;

it('a scenario shares its classes with the command that runs it', async () => {
  fs.writeFileSync(path.join(workingDirectory(), 'full.sim.ts'), SCENARIO);
  const { coverage } = parsed(await barksim(['run', 'full.sim.ts', '--json']));
  expect(coverage).toMatchObject({ caught: 1 });
});
