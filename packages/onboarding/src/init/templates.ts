/** Reads the templates for `barksim init`. They are separate files so that they can be type-checked and tested. */
import fs from 'node:fs';

/** The barksim bundle includes a copy of this folder. */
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
