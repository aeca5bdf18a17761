/** Reads the files that `barksim init` writes. They are real files, so that the type checker and the tests see them. */
import fs from 'node:fs';

/** The bundle of barksim has a copy of this folder. */
const TEMPLATES = new URL('../../templates/', import.meta.url);

export type Template =
  | 'cluster.sim.mjs'
  | `counter.sim.${'ts' | 'js'}`
  | 'devcontainer.json'
  | 'dump-mongo.cjs'
  | 'observer.cjs'
  | 'start-next.cjs'
  | 'start-sveltekit.mjs'
  | 'stub.mjs'
  | 'workflow.yml';

export function readTemplate(name: Template): string {
  return fs.readFileSync(new URL(name, TEMPLATES), 'utf8');
}
