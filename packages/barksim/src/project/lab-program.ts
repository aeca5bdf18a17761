/** Creates the scenario for `FOLDER --lab PART`. */
import { UsageError } from '@barksim/project';
import { LAB_PARTS, labScenario } from '@barksim/servers/labs';
import type { Scenario } from '@barksim/sim-core';
import { PROGRAMS_PREFIX, splitVariable, type Programs } from './programs.ts';

/** Throws UsageError if the part is unknown, and ScenarioError if the checkout can't be built. */
export function createLabScenario(typed: string, { files, duration, nodes, env = [] }: Programs): Scenario {
  // Raft has been lab 2 or lab 3, depending on the year.
  const part = LAB_PARTS.find((each) => each === typed.toUpperCase().replace(/^[23]/, ''));
  if (part === undefined)
    throw new UsageError(
      `invalid --lab ${JSON.stringify(typed)}: expected the last part that you have finished, which is ` +
        'A (elections), B (log replication), C (persistence) or D (snapshots)',
    );
  const [folder = '.', other] = files;
  if (other !== undefined) throw new UsageError(`unexpected argument ${JSON.stringify(other)}: expected one folder`);
  return labScenario({
    name: `${PROGRAMS_PREFIX}lab-${part}`,
    folder,
    part,
    nodeCount: nodes,
    faultsMicros: duration,
    env: Object.fromEntries(env.map(splitVariable)),
    onBuild: () => process.stderr.write('Compiling your Raft to WebAssembly ...\n'),
  });
}
