/** Examines a project for `barksim init`: its packages, module system, language and package manager. */
import fs from 'node:fs';
import path from 'node:path';
import { detect, getUserAgent, resolveCommand, type Agent } from 'package-manager-detector';
import { glob } from 'tinyglobby';
import { findUpwards } from '../config/project.ts';
import { UsageError } from '../usage-error.ts';

export interface UserProject {
  /** Absolute path of the directory with the `package.json`. Without one, the working directory. */
  readonly directory: string;
  /** Versions of the dependencies, by name. */
  readonly packages: Readonly<Record<string, string>>;
  /** The command of `npm test`. Empty if the project has no tests. */
  readonly testScript: string;
  /** The commands of `npm start` and `npm run dev`, if it has them. */
  readonly startScripts: readonly string[];
  readonly mainFile: string | undefined;
  /** Whether `.js` files are ES modules. */
  readonly isModule: boolean;
  readonly isTypeScript: boolean;
  /** The extension of a scenario file, such as `mts`. */
  readonly extension: string;
  readonly agent: Agent;
  /** The version of the package manager, if it is known. */
  readonly agentVersion: string | undefined;
}

interface Manifest {
  readonly type?: string;
  readonly main?: string;
  readonly dependencies?: Readonly<Record<string, string>>;
  readonly devDependencies?: Readonly<Record<string, string>>;
  readonly scripts?: Readonly<Record<string, string>>;
}

/** Examines the project of the working directory. Throws UsageError if its `package.json` is broken. */
export async function examineProject(): Promise<UserProject> {
  const file = findUpwards('', ['package.json']);
  const directory = file === undefined ? process.cwd() : path.dirname(file);
  const { type, main, dependencies, devDependencies, scripts } = file === undefined ? {} : readManifest(file);
  const packages = { ...dependencies, ...devDependencies };
  const script = scripts?.['test'] ?? '';
  const isModule = type === 'module';
  const hasCompiler = 'typescript' in packages || fs.existsSync(path.join(directory, 'tsconfig.json'));
  // An empty project gets TypeScript, as in the documentation.
  const isTypeScript = hasCompiler || !(await hasJavaScript(directory));
  // barksim loads every `.ts` file as an ES module, but the compiler of a CommonJS project does not.
  const extension = isTypeScript ? (isModule || !hasCompiler ? 'ts' : 'mts') : isModule ? 'js' : 'mjs';
  const detected = await detect();
  const agent = detected?.agent ?? getUserAgent() ?? 'npm';
  const [, running, version] = /^(\w+)\/(\d+)/.exec(process.env['npm_config_user_agent'] ?? '') ?? [];
  return {
    directory,
    packages,
    testScript: script.includes('no test specified') ? '' : script,
    startScripts: ['start', 'dev'].flatMap((name) => scripts?.[name] ?? []),
    mainFile: main,
    isModule,
    isTypeScript,
    extension,
    agent,
    agentVersion: detected?.version ?? (running === agent ? version : undefined),
  };
}

function readManifest(file: string): Manifest {
  try {
    return JSON.parse(fs.readFileSync(file, 'utf8')) as Manifest;
  } catch (error) {
    throw new UsageError(`cannot read ${path.relative('', file)}: ${(error as Error).message}`);
  }
}

async function hasJavaScript(cwd: string): Promise<boolean> {
  const files = await glob('{*,{src,lib,test,tests}/**/*}.{js,cjs,mjs}', { cwd, ignore: ['**/node_modules/**'] });
  return files.length > 0;
}

/** Returns a command line of the project's package manager. */
export function commandLine(
  { agent }: UserProject,
  command: 'add' | 'execute-local' | 'frozen' | 'install' | 'run',
  ...args: string[]
): string {
  const resolved = resolveCommand(agent, command, args, { ignoreWorkspaceRootCheck: true });
  return (resolved === null ? ['npx', ...args] : [resolved.command, ...resolved.args]).join(' ');
}
