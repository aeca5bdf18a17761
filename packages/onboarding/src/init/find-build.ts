/** Finds the commands that build a service's code, such as its Prisma client, framework server or bundle. */
import { quote } from 'shell-quote';
import type { Prisma } from '../prisma/find-prisma.ts';
import { relativePath, type Package } from '../repository/packages.ts';
import type { Variables } from '../repository/settings.ts';
import { isAtLeast } from '../repository/versions.ts';
import { projectCommand, type ProjectCommand } from './consent.ts';
import type { Framework } from './frameworks.ts';

export interface CodeBuild {
  /** The build commands, which need the user's approval. */
  readonly commands: readonly ProjectCommand[];
  /**
   * The environment variables used by the first successful build. They are pinned so that new variables don't force a
   * rebuild.
   */
  readonly env?: Variables;
}

/** Returns the builds to try, in order. The list is empty if the service runs directly from source. */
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

/** Joins commands into a single shell command that runs from the service's folder. */
export function joinCommands(service: Package, commands: readonly ProjectCommand[]): string {
  const inFolder = ({ line, directory }: ProjectCommand): string =>
    directory === service.directory ? line : `(cd ${quoted(relativePath(service.directory, directory))} && ${line})`;
  return commands.map(inFolder).join(' && ');
}

/** Returns a `prisma generate` command that skips downloading the migration engine, which it doesn't need. */
export function generateCommand({ owner, version, isConfigured, schema }: Prisma): ProjectCommand {
  const engine = isAtLeast(version, '5') ? 'SCHEMA' : 'MIGRATION';
  const option = isConfigured ? '' : ` --schema ${quoted(schema)}`;
  return projectCommand(owner, `PRISMA_${engine}_ENGINE_BINARY=/bin/true prisma generate${option}`);
}

export function quoted(word: string): string {
  return /^[\w@:=./-]+$/.test(word) ? word : quote([word]);
}
