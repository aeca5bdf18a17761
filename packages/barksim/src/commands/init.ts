/** `barksim init`: writes a first scenario, its test and a CI workflow, in the style of the project. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { glob } from 'tinyglobby';
import { printable, wrapped } from '@barksim/debugger';
import { makeDirectory } from '@barksim/fuzzer';
import { findProject, findUpwards } from '../config/project.ts';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { chooseFirstScenario, type FirstScenario } from '../init/first-scenario.ts';
import { firstTestOf, type FirstTest } from '../init/first-test.ts';
import { commandLine, examineProject, type UserProject } from '../init/user-project.ts';
import { describeFileError } from '../output/out-directory.ts';
import { alignedRows } from '../output/tables.ts';
import { print, printError } from '../output/terminal.ts';
import { readTemplate } from '../templates.ts';
import { UsageError } from '../usage-error.ts';
import { defineCommand, type Command, type CommandContext } from './command.ts';

export const initCommand: Command = defineCommand({
  options: {
    devcontainer: { type: 'boolean', describe: 'Write only a dev container file, with PostgreSQL and Redis' },
  },
  examples: [['barksim init --devcontainer', 'Prepare for real servers on macOS or Windows']],
  execute: (context, { devcontainer }) => (devcontainer === true ? initContainer(context) : init(context)),
});

async function initContainer({ terminal }: CommandContext): Promise<ExitStatus> {
  const project = await examineProject();
  const [usual, other] = ['.devcontainer/devcontainer.json', '.devcontainer.json'].map((name) =>
    path.relative('', path.join(project.directory, name)),
  ) as [string, string];
  const file = fs.existsSync(other) ? other : usual;
  const text = readTemplate('devcontainer.json').replace('npm install', commandLine(project, 'install'));
  const isNew = writeNewFile(file, text);
  print(terminal, alignedRows([[file, isNew ? 'written' : 'exists, not changed']]));
  const next = isNew
    ? 'Open the project in the container, in VS Code with "Dev Containers: Reopen in Container". Run barksim there.'
    : 'Real servers need these packages of Debian in your container: postgresql redis-server gcc libc6-dev';
  print(terminal, `\n${wrapped(next, terminal.width)}`);
  return EXIT.pass;
}

async function init({ terminal }: CommandContext): Promise<ExitStatus> {
  const project = await examineProject();
  const { directory, packages } = project;
  const scenario = await chooseFirstScenario(project);
  const test = firstTestOf(project, scenario);
  const repository = path.dirname(findUpwards(directory, ['.git']) ?? path.join(directory, '.git'));
  const files = {
    [path.join(directory, scenario.file)]: scenario.text,
    [path.join(directory, test.file)]: test.text,
    // GitHub reads workflows only at the top of the repository.
    [path.join(repository, '.github/workflows/barksim.yml')]: await workflow(project, repository, scenario),
  };
  const rows = Object.entries(files).map(([absolute, text]) => {
    const file = path.relative('', absolute);
    return [file, writeNewFile(file, text) ? 'written' : 'exists, not changed'];
  });
  print(terminal, alignedRows(rows));
  if (scenario.note !== undefined) print(terminal, `\n${wrapped(printable(scenario.note), terminal.width)}`);

  const [, tarball] = /^file:(.*)/.exec(packages['barksim'] ?? '') ?? [];
  if (tarball !== undefined && !path.resolve(directory, tarball).startsWith(repository + path.sep))
    print(
      terminal,
      `\nThe workflow cannot install ${tarball}. Copy it into the repository, and install it from there.`,
    );

  // barksim is not on npm, where its name may belong to a stranger.
  if (!('barksim' in packages)) {
    const line = commandLine(project, 'add', '-D', 'path/to/barksim.tgz');
    print(terminal, `\nbarksim is not a dependency of this project yet. Add it with \`${line}\`.`);
  }

  if (test.runnerToInstall !== undefined) {
    const line = commandLine(project, 'add', '-D', test.runnerToInstall);
    printError(terminal, `\nRunning \`${line}\``);
    if (spawnSync(line, { cwd: directory, stdio: ['ignore', 2, 2], shell: true }).status !== 0) {
      printError(terminal, `barksim: \`${line}\` failed: install ${test.runnerToInstall} before you run the test`);
      return EXIT.harness;
    }
  }

  if (!(await isFound(path.join(directory, scenario.file)))) {
    printError(terminal, `\nbarksim: the config file does not match ${scenario.file}: add it to \`scenarios\``);
    return EXIT.usage;
  }

  const fuzz = commandLine(project, 'execute-local', 'barksim', 'fuzz', scenario.name);
  const runsTest = !isLeftOut(project, test);
  if (!runsTest)
    print(terminal, `\nThe configuration of your test runner does not match ${test.file}. Add the file to it.`);
  const next = [
    ...(directory === process.cwd() ? [] : [[`cd ${path.relative('', directory)}`, 'goes to the project']]),
    runsTest ? [test.command, 'runs the test'] : [`${fuzz} --seeds ${scenario.seeds}`, 'runs the seeds of the test'],
    [`${fuzz} ${scenario.next[0]}`, scenario.next[1]],
  ];
  print(terminal, `\nNext:\n${alignedRows(next)}`);
  return EXIT.pass;
}

/** Whether commands find the scenario of a file by its name. */
async function isFound(file: string): Promise<boolean> {
  const { directory, scenarios } = await findProject(path.dirname(file));
  const files = await glob(scenarios, { cwd: directory, absolute: true, ignore: ['**/node_modules/**'] });
  return files.some((each) => path.normalize(each) === file);
}

/** Asks the test runner whether its configuration leaves out the test. */
function isLeftOut({ directory }: UserProject, { file, listCommand, runnerToInstall }: FirstTest): boolean {
  if (listCommand === undefined || runnerToInstall !== undefined) return false;
  const { status, stdout } = spawnSync(listCommand, { cwd: directory, encoding: 'utf8', shell: true });
  return status === 0 && !stdout.includes(path.basename(file));
}

async function workflow(project: UserProject, repository: string, scenario: FirstScenario): Promise<string> {
  const inRepository = (file: string): string => path.relative(repository, file).replaceAll(path.sep, '/') || '.';
  const hasManifest = fs.existsSync(path.join(project.directory, 'package.json'));
  const failures = hasManifest ? (await findProject(project.directory)).failures : path.resolve('sim/failures');
  const { name, debianPackages = [] } = scenario;
  const installation = `- run: sudo apt-get update && sudo apt-get install --yes ${debianPackages.join(' ')}\n      `;
  return readTemplate('workflow.yml')
    .replace('- run: npm ci', (step) => (debianPackages.length === 0 ? step : installation + step))
    .replace('working-directory: .', `working-directory: ${inRepository(project.directory)}`)
    .replace('path: sim/failures', `path: ${inRepository(failures)}`)
    .replace('node-version: 24', `node-version: ${process.versions.node.split('.')[0]}`)
    .replace('fuzz counter', `fuzz ${name}`)
    .replace('npm ci', setupOf(project) + commandLine(project, 'frozen'))
    .replace('npx barksim', commandLine(project, 'execute-local', 'barksim'));
}

/** Returns the start of a command line that installs the package manager. Node.js 26 does not come with corepack. */
function setupOf({ agent, agentVersion = 'latest' }: UserProject): string {
  const [manager] = agent.split('@');
  if (manager === 'npm') return '';
  if (manager === 'yarn') return 'npm install --global --force corepack && corepack enable && ';
  return `npm install --global ${manager}@${agentVersion} && `;
}

/** Returns false if the file exists. */
function writeNewFile(file: string, text: string): boolean {
  try {
    makeDirectory(path.dirname(file));
    fs.writeFileSync(file, text, { flag: 'wx' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw new UsageError(`cannot write ${file}: ${describeFileError(error)}`);
  }
}
