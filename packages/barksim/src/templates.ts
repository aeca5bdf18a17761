/** Reads the files that `barksim init` writes. They are real files, so that the type checker and the tests see them. */
import fs from 'node:fs';

// The bundle is as deep in the package as this directory.
export const PACKAGE: URL = new URL('../', import.meta.url);

const TEMPLATES = {
  'counter.sim.ts': 'templates/counter.sim.ts',
  // The build makes it from the TypeScript file.
  'counter.sim.js': 'bundle/counter.sim.js',
  'devcontainer.json': 'templates/devcontainer.json',
  'create-files.cjs': 'templates/create-files.cjs',
  'create-tables.mjs': 'templates/create-tables.mjs',
  'observer.cjs': 'templates/observer.cjs',
  'stub.mjs': 'templates/stub.mjs',
  'workflow.yml': 'templates/workflow.yml',
};

export function readTemplate(name: keyof typeof TEMPLATES): string {
  return fs.readFileSync(new URL(TEMPLATES[name], PACKAGE), 'utf8');
}
