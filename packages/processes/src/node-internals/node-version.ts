import process from 'node:process';
import { ScenarioError } from '@barksim/sim-core';

/** The major Node.js version that barksim is tested on. The tables in `confinement/` cover all of its APIs. */
export const TESTED_MAJOR = 26;

const VARIABLE = 'BARKSIM_ALLOW_UNTESTED_NODE';

/** Throws ScenarioError on an untested major version of Node.js, unless the user has opted in. */
export function checkNodeVersion(version = process.versions.node, env = process.env): void {
  if (Number.parseInt(version) === TESTED_MAJOR || env[VARIABLE] === '1') return;
  throw new ScenarioError(
    `simulated processes are not tested on Node.js ${version}, where they might reach the real disk or network: ` +
      `use Node.js ${TESTED_MAJOR}, or set ${VARIABLE}=1 to try anyway`,
    undefined,
  );
}
