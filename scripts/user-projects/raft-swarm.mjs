// @ts-check
/** The source of the Raft swarm, as a user could have written it. Only its import paths change. */
import fs from 'node:fs';
import path from 'node:path';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';

const SOURCE = path.join(WORKSPACE_ROOT, 'packages/scenarios/src');

/** @returns {Record<string, string>} the texts of `raft/swarm.ts` and of all files that it imports, by path */
export function raftSwarmFiles() {
  /** @type {Record<string, string>} */
  const files = { 'copy/raft.sim.ts': "export { raftSwarm } from './raft/swarm.ts';" };
  const wanted = new Set(['raft/swarm.ts']);
  for (const file of wanted) {
    const text = fs.readFileSync(path.join(SOURCE, file), 'utf8');
    for (const [, imported] of text.matchAll(/from '(\.[^']*)'/g))
      wanted.add(path.posix.join(file, '..', String(imported)));
    files[`copy/${file}`] = text
      .replaceAll(/from '@barksim\/(?:authoring|barkfs-nodes)/g, "from 'barksim")
      .replaceAll("from '@barksim/checkers", "from 'barksim/checkers");
  }
  return files;
}
