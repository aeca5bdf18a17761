/** Finds the commands that make the code of a service: the client of Prisma, and the server of a framework. */
import type { Prisma } from '../prisma/find-prisma.ts';
import { relativePath, type Package } from '../repository/packages.ts';
import type { Variables } from '../repository/settings.ts';
import type { ProjectCommand } from './consent.ts';
import { generateCommand, quoted, scriptCommand, toolCommand } from './find-schema.ts';
import type { Framework } from './frameworks.ts';

export interface CodeBuild {
  /** The user has to allow them. */
  readonly commands: readonly ProjectCommand[];
  /** The variables with which it has succeeded. Those that later dry runs add would repeat it. */
  readonly env?: Variables;
}

/** Returns the builds to try, in order. Returns none for a service that runs from its sources. */
export function findBuilds(service: Package, framework?: Framework, prisma?: Prisma): CodeBuild[] {
  const first = prisma === undefined ? [] : [generateCommand(prisma)];
  const buildOf = (...later: ProjectCommand[]): CodeBuild => ({ commands: [...first, ...later] });
  if (framework === undefined) return prisma === undefined ? [] : [buildOf()];
  const line = framework.buildLine(service);
  const script = scriptCommand(service, 'build');
  const doesMore = script.scripts.some(([, text]) => !line.includes(text));
  return [buildOf(toolCommand(service, line)), ...(doesMore ? [buildOf(script)] : [])];
}

/** Returns one line for the folder of the service. */
export function joinCommands(service: Package, commands: readonly ProjectCommand[]): string {
  const inFolder = ({ line, directory }: ProjectCommand): string =>
    directory === service.directory ? line : `(cd ${quoted(relativePath(service.directory, directory))} && ${line})`;
  return commands.map(inFolder).join(' && ');
}
