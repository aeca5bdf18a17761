import { testProject, withSourceMaps } from '../../../testing/test-kit.ts';
import type * as Sources from '../src/index.ts';

/** The compiled package. If we used the sources, Vitest would import the user's files and bypass the module hooks. */
export const compiled: typeof Sources = await import(new URL('../dist/index.js', import.meta.url).href);

/** Calls `work` as one command in the test's project. An import of `barksim` resolves to `fake-barksim`. */
export async function inProject<Result>(work: (directory: string) => Promise<Result>): Promise<Result> {
  await compiled.registerTypeScriptHooks(new URL('fake-barksim/package.json', import.meta.url).href);
  const project = testProject();
  return withSourceMaps(() => compiled.withinProject(project, () => work(project.directory)));
}
