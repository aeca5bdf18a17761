/** The workflow for GitHub Actions that `barksim init` writes. */
import fs from 'node:fs';
import path from 'node:path';
import { findLayout } from '@barksim/project';
import { readTemplate } from './templates.ts';
import type { SystemPackage } from './server-kinds.ts';
import { commandLine, type UserProject } from './user-project.ts';

/** The template gives this directory to `--out`. */
const OUT_DIRECTORY = 'barksim-failures';

export interface WorkflowOptions {
  /** Absolute path of the top of the repository. */
  readonly repository: string;
  /** The names of the scenarios. */
  readonly names: readonly string[];
  /** The real servers that the jobs must install. */
  readonly systemPackages: readonly SystemPackage[];
  /** Lowers the number of seeds for a pull request. */
  readonly maxSeeds: number;
}

export async function workflowOf(project: UserProject, options: WorkflowOptions): Promise<string> {
  const { repository, names, systemPackages, maxSeeds } = options;
  const inRepository = (file: string): string => path.relative(repository, file).replaceAll(path.sep, '/') || '.';
  const hasManifest = fs.existsSync(path.join(project.directory, 'package.json'));
  const failures = hasManifest ? (await findLayout(project.directory)).failures : path.resolve('sim/failures');
  // A run that is similar to a saved failure is written beside that failure, and not to --out.
  const uploaded = new Set([path.join(project.directory, OUT_DIRECTORY), failures].map(inRepository));
  return readTemplate('workflow.yml')
    .replace('- run: npm ci', (step) => [...installationSteps(systemPackages), step].join('\n      '))
    .replace('working-directory: .', () => `working-directory: ${inRepository(project.directory)}`)
    .replace(/(?<=path: \|\n)( +).*/s, (_all, margin: string) =>
      [...uploaded].map((each) => `${margin}${each}\n`).join(''),
    )
    .replace(/(?<=--seeds )\d+/, (seeds) => String(Math.min(Number(seeds), maxSeeds)))
    .replace('node-version: 24', `node-version: ${process.versions.node.split('.')[0]}`)
    .replace('npm ci', setupOf(project) + commandLine(project, 'frozen'))
    .replaceAll('npx barksim', commandLine(project, 'execute-local', 'barksim'))
    .replace('[counter]', () => `[${names.map((name) => JSON.stringify(name)).join(', ')}]`);
}

/** The runners of GitHub have conda. barksim finds servers in `~/.barksim`. */
function installationSteps(packages: readonly SystemPackage[]): string[] {
  const namesFrom = (wanted: SystemPackage['source']): string[] =>
    packages.filter(({ source }) => source === wanted).map(({ name }) => name);
  const ofDebian = namesFrom('debian').join(' ');
  return [
    ...(ofDebian === '' ? [] : [`sudo apt-get update && sudo apt-get install --yes ${ofDebian}`]),
    ...namesFrom('conda').map(
      (name) => `conda create --yes --override-channels -c conda-forge -p ~/.barksim/${name} ${name}`,
    ),
  ].map((command) => `- run: ${command}`);
}

/** Returns the start of a command line that installs the package manager. Node.js 26 does not come with corepack. */
function setupOf({ agent, agentVersion = 'latest' }: UserProject): string {
  const [manager] = agent.split('@');
  if (manager === 'npm') return '';
  if (manager === 'yarn') return 'npm install --global --force corepack && corepack enable && ';
  return `npm install --global ${manager}@${agentVersion} && `;
}
