/** Loads a scenario from a catalog module. Used by worker threads and child processes. */
import type { Scenario } from '@barksim/sim-core';

interface CatalogModule {
  findScenario(name: string): Scenario | undefined;
}

export async function loadScenario(catalogUrl: string, name: string): Promise<Scenario> {
  const catalog = (await import(catalogUrl)) as CatalogModule;
  const scenario = catalog.findScenario(name);
  if (scenario === undefined) throw new Error(`${catalogUrl} has no scenario ${name}`);
  return scenario;
}
