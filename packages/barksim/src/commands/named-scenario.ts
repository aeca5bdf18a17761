/**
 * Scenarios that the configuration of the project does not match. Only the user can name them, never a file that the user
 * has received. Printed commands therefore name them again.
 */
import path from 'node:path';
import { isScenarioFile, isUpScenario } from '../catalog.ts';
import { findProject } from '../config/project.ts';
import { findScenarioFiles } from '../config/scenario-files.ts';
import type { CommandContext } from './command.ts';

/** Returns the context of a command whose argument or option `scenario` has this value. */
export async function withNamedScenario({ catalog, terminal }: CommandContext, named: string): Promise<CommandContext> {
  const namedScenario = await nameInCommands(catalog.directory, named);
  return { catalog: { ...catalog, named }, terminal: { ...terminal, namedScenario } };
}

async function nameInCommands(directory: string, named: string): Promise<string | undefined> {
  if (isUpScenario(named)) return (await import('../config/up-scenario.ts')).maskUpScenario(named);
  if (!isScenarioFile(named)) return undefined;
  const matched = await findScenarioFiles(await findProject(directory));
  return matched.includes(path.resolve(named)) ? undefined : named;
}
