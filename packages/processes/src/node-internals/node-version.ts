import process from 'node:process';
import { ScenarioError } from '@barksim/sim-core';

/** The major Node.js versions that barksim is tested on. The tables in `confinement/` cover all of their APIs. */
const TESTED_MAJORS = [20, 22, 24, 26];

export const TESTED_VERSIONS = `${TESTED_MAJORS.slice(0, -1).join(', ')} or ${TESTED_MAJORS.at(-1)}`;

const VARIABLE = 'BARKSIM_ALLOW_UNTESTED_NODE';

/** Throws ScenarioError on an untested major version of Node.js, unless the user has opted in. */
export function checkNodeVersion(version = process.versions.node, env = process.env): void {
  if (TESTED_MAJORS.includes(Number.parseInt(version)) || env[VARIABLE] === '1') return;
  throw new ScenarioError(
    `simulated processes are not tested on Node.js ${version}, where they might reach the real disk or network: ` +
      `use Node.js ${TESTED_VERSIONS}, or set ${VARIABLE}=1 to try anyway`,
    undefined,
  );
}
