/** Generates the GitHub Actions workflow that `barksim init` writes. */
import fs from 'node:fs';
import path from 'node:path';
import { findLayout } from '@barksim/project';
import { relativePath } from '../repository/packages.ts';
import type { Files } from './project-files.ts';
import { readTemplate } from './templates.ts';
import type { SystemPackage } from './server-kinds.ts';
import { commandLine, type UserProject } from './user-project.ts';

/** The directory that the workflow template passes to `--out`. */
const OUT_DIRECTORY = 'barksim-failures';
/** The workflow's path, relative to the repository root. GitHub ignores workflows anywhere else. */
const WORKFLOW = '.github/workflows/barksim.yml';

/** Returns a workflow that installs the servers and runs the named scenarios, with `maxSeeds` per pull request. */
export async function workflowFile(
  project: UserProject,
  names: readonly string[],
  systemPackages: readonly SystemPackage[],
  maxSeeds = Infinity,
): Promise<Files> {
  const inRepository = (file: string): string => relativePath(project.repository, file) || '.';
  const hasManifest = fs.existsSync(path.join(project.directory, 'package.json'));
  const failures = hasManifest ? (await findLayout(project.directory)).failures : path.resolve('sim/failures');
  // A run that resembles a saved failure is written next to that failure instead of to --out, so upload both folders.
  const uploaded = new Set([path.join(project.directory, OUT_DIRECTORY), failures].map(inRepository));
  const text = readTemplate('workflow.yml')
    .replace('- run: npm ci', (step) => [...installationSteps(systemPackages), step].join('\n      '))
    .replace('working-directory: .', () => `working-directory: ${inRepository(project.directory)}`)
    .replace(/(?<=path: \|\n)( +).*/s, (_all, margin: string) =>
      [...uploaded].map((each) => `${margin}${each}\n`).join(''),
    )
    .replace(/(?<=--seeds )\d+/, (seeds) => String(Math.min(Number(seeds), maxSeeds)))
    .replace('npm ci', setupOf(project) + commandLine(project, 'frozen'))
    .replaceAll('npx barksim', commandLine(project, 'execute-local', 'barksim'))
    .replace('[counter]', () => `[${names.map((name) => JSON.stringify(name)).join(', ')}]`);
  return { [path.join(project.repository, WORKFLOW)]: text };
}

/** Returns the CI steps that install the servers. Conda packages go in `~/.barksim`, where barksim looks for them. */
function installationSteps(packages: readonly SystemPackage[]): string[] {
  const namesFrom = (wanted: SystemPackage['source']): string[] =>
    packages.filter(({ source }) => source === wanted).map(({ name }) => name);
  const debianNames = namesFrom('debian').join(' ');
  return [
    ...(debianNames === '' ? [] : [`sudo apt-get update && sudo apt-get install --yes ${debianNames}`]),
    ...namesFrom('conda').map(
      (name) => `conda create --yes --override-channels -c conda-forge -p ~/.barksim/${name} ${name}`,
    ),
  ].map((command) => `- run: ${command}`);
}

/** Returns a command prefix that installs the package manager. Yarn needs corepack, which Node.js 26 doesn't ship. */
function setupOf({ agent, agentVersion = 'latest' }: UserProject): string {
  const [manager] = agent.split('@');
  if (manager === 'npm') return '';
  if (manager === 'yarn') return 'npm install --global --force corepack && corepack enable && ';
  return `npm install --global ${manager}@${agentVersion} && `;
}
