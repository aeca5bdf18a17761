/** The scenario of a case. The runner copies this file to the folder of the case, and writes `case.json` beside it. */
import fs from 'node:fs';
import { defineScenario, nodeProcess } from 'barksim';

const { name, hosts } = JSON.parse(fs.readFileSync(new URL('case.json', import.meta.url), 'utf8'));

/** The recorded results are for these kinds, on all hosts. */
const FAULTS = ['crash', 'pause', 'partition', 'connection-reset', 'slow-link'];

function toProcess([{ file, ...options }, ...sidecars]) {
  return nodeProcess(file, { ...options, sidecars: sidecars.map((sidecar) => toProcess([sidecar])) });
}

const nodes = Object.fromEntries(Object.entries(hosts).map(([host, programs]) => [host, toProcess(programs)]));

export const withoutFaults = defineScenario({ name: `${name}-without-faults`, nodes, faults: [] });

export default defineScenario({ name, nodes, faults: FAULTS });
