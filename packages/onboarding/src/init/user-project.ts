/** Examines a project for `barksim init`: its packages, module system, language and package manager. */
import fs from 'node:fs';
import path from 'node:path';
import { detect, getUserAgent, resolveCommand, type Agent } from 'package-manager-detector';
import type { Project } from '@barksim/project';
import { findFiles, nearestWith, readPackage, type Package } from '../repository/packages.ts';
import { commandsOf } from '../repository/scripts.ts';
import type { Terminal } from '../terminal.ts';
import type { Consent } from './consent.ts';

/** The terminal, the project and the user's consent, which all steps of `init` share. */
export interface Context {
  readonly terminal: Terminal;
  readonly project: UserProject;
  readonly consent: Consent;
}

/** The nearest package, or the working directory if there is no `package.json`. */
export interface UserProject extends Package {
  /** The absolute path of the repository root. */
  readonly repository: string;
  /** The commands that `npm test` runs, with nested scripts expanded. Empty if the project has no tests. */
  readonly testScript: string;
  /** Whether `.js` files are ES modules. */
  readonly isModule: boolean;
  readonly isTypeScript: boolean;
  /** The extension of a scenario file, such as `mts`. */
  readonly extension: string;
  readonly agent: Agent;
  /** The version of the package manager, if it is known. */
  readonly agentVersion: string | undefined;
}

/** Examines the nearest package. Throws UsageError if its `package.json` is malformed. */
export async function examineProject(project: Project): Promise<UserProject> {
  const directory = nearestWith('package.json', project.directory) ?? project.directory;
  const manifest = readPackage(directory);
  const { type, packages } = manifest;
  const called = commandsOf(manifest, 'test').map(({ env, words }) => [...Object.values(env), ...words].join(' '));
  const script = called.join(' && ');
  const isModule = type === 'module';
  const hasCompiler = 'typescript' in packages || fs.existsSync(path.join(directory, 'tsconfig.json'));
  // An empty project defaults to TypeScript, to match the documentation.
  const isTypeScript = hasCompiler || !hasJavaScript(directory);
  // barksim loads `.ts` scenarios as ES modules, but tsc treats them as CommonJS in a CommonJS project.
  const tsExtension = isModule || !hasCompiler ? 'ts' : 'mts';
  const jsExtension = isModule ? 'js' : 'mjs';
  const detected = await detect({ cwd: project.directory });
  const agent = detected?.agent ?? getUserAgent() ?? 'npm';
  const [, running, version] = /^(\w+)\/(\d+)/.exec(project.env['npm_config_user_agent'] ?? '') ?? [];
  return {
    ...manifest,
    repository: nearestWith('.git', directory) ?? directory,
    testScript: script.includes('no test specified') ? '' : script,
    isModule,
    isTypeScript,
    extension: isTypeScript ? tsExtension : jsExtension,
    agent,
    agentVersion: detected?.version ?? (running === agent ? version : undefined),
  };
}

/** Whether the project has no source files apart from tests and configuration. */
export function isEmpty({ directory }: UserProject): boolean {
  return (
    findFiles(directory, ['**/*.{js,cjs,mjs,jsx,ts,cts,mts,tsx,vue,svelte}', '!sim/**', '!**/*.{config,test,spec}.*'])
      .length === 0
  );
}

function hasJavaScript(directory: string): boolean {
  return findFiles(directory, '{*,{src,lib,test,tests}/**/*}.{js,cjs,mjs}').length > 0;
}

/** Formats a command for the project's package manager. */
export function commandLine(
  { agent }: UserProject,
  command: 'add' | 'execute-local' | 'frozen' | 'install' | 'run',
  ...args: string[]
): string {
  // The library would print `npx --no --`, but our guides and reports say `npx`.
  if (agent === 'npm' && command === 'execute-local') return ['npx', ...args].join(' ');
  const resolved = resolveCommand(agent, command, args, { ignoreWorkspaceRootCheck: true });
  return (resolved === null ? ['npx', ...args] : [resolved.command, ...resolved.args]).join(' ');
}
