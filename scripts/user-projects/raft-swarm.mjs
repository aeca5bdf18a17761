// @ts-check
/** The source of our Raft and its swarm, as a user could have written them. Only their import paths change. */
import fs from 'node:fs';
import path from 'node:path';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';

const SOURCE = path.join(WORKSPACE_ROOT, 'packages');
const RAFT = 'barkfs-nodes/src/entries/raft.ts';

/** @returns {Record<string, string>} the contents of `raft/swarm.ts` and of all files that it imports, by path */
export function raftSwarmFiles() {
  /** @type {Record<string, string>} */
  const files = { 'copy/raft.sim.ts': "export { raftSwarm } from './scenarios/src/raft/swarm.ts';" };
  const wanted = new Set(['scenarios/src/raft/swarm.ts', RAFT]);
  for (const file of wanted) {
    const text = fs.readFileSync(path.join(SOURCE, file), 'utf8');
    for (const [, imported] of text.matchAll(/from '(\.[^']*)'/g))
      wanted.add(path.posix.join(file, '..', String(imported)));
    files[`copy/${file}`] = text
      .replaceAll("from '@barksim/authoring", "from 'barksim")
      .replaceAll('@barksim/barkfs-nodes/raft', path.posix.relative(path.posix.dirname(file), RAFT));
  }
  return files;
}
