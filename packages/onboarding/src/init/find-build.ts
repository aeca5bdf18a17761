/** Finds the commands that make the code of a service: Prisma's client, a framework's server, or a bundle. */
import { quote } from 'shell-quote';
import type { Prisma } from '../prisma/find-prisma.ts';
import { relativePath, type Package } from '../repository/packages.ts';
import type { Variables } from '../repository/settings.ts';
import { isAtLeast } from '../repository/versions.ts';
import { projectCommand, type ProjectCommand } from './consent.ts';
import type { Framework } from './frameworks.ts';

export interface CodeBuild {
  /** The user has to allow them. */
  readonly commands: readonly ProjectCommand[];
  /** The variables with which it has succeeded. Those that later dry runs add would repeat it. */
  readonly env?: Variables;
}

/** Returns the builds to try, in order. Returns none for a service that runs from its sources. */
export function findBuilds(service: Package, framework?: Framework, prisma?: Prisma, needsScript = false): CodeBuild[] {
  const first = prisma === undefined ? [] : [generateCommand(prisma)];
  const buildOf = (...later: ProjectCommand[]): CodeBuild => ({ commands: [...first, ...later] });
  const script = projectCommand(service, 'npm run build');
  if (framework === undefined && needsScript) return [buildOf(script)];
  if (framework === undefined) return prisma === undefined ? [] : [buildOf()];
  const line = framework.buildLine(service);
  const doesMore = script.scripts.some(([, text]) => !line.includes(text));
  return [buildOf(projectCommand(service, line)), ...(doesMore ? [buildOf(script)] : [])];
}

/** Returns one line for the folder of the service. */
export function joinCommands(service: Package, commands: readonly ProjectCommand[]): string {
  const inFolder = ({ line, directory }: ProjectCommand): string =>
    directory === service.directory ? line : `(cd ${quoted(relativePath(service.directory, directory))} && ${line})`;
  return commands.map(inFolder).join(' && ');
}

/** `generate` would download the engine for migrations, which it does not use. */
export function generateCommand({ owner, version, isConfigured, schema }: Prisma): ProjectCommand {
  const engine = isAtLeast(version, '5') ? 'SCHEMA' : 'MIGRATION';
  const option = isConfigured ? '' : ` --schema ${quoted(schema)}`;
  return projectCommand(owner, `PRISMA_${engine}_ENGINE_BINARY=/bin/true prisma generate${option}`);
}

export function quoted(word: string): string {
  return /^[\w@:=./-]+$/.test(word) ? word : quote([word]);
}
