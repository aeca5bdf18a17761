/** `barksim init`: writes a CI workflow for the scenarios of the project. Without any, also a first one and its test. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { glob } from 'tinyglobby';
import { printable, wrapped } from '@barksim/debugger';
import { makeDirectory } from '@barksim/fuzzer';
import { findProject, findUpwards } from '../config/project.ts';
import { loadScenarioFiles } from '../config/scenario-files.ts';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { debianPackagesOf, findServers } from '../init/find-servers.ts';
import { chooseFirstScenario } from '../init/first-scenario.ts';
import { firstTestOf, type FirstTest } from '../init/first-test.ts';
import { commandLine, examineProject, type UserProject } from '../init/user-project.ts';
import { workflowOf } from '../init/workflow.ts';
import { describeFileError } from '../output/out-directory.ts';
import { alignedRows } from '../output/tables.ts';
import { print, printError, type Terminal } from '../output/terminal.ts';
import { readTemplate } from '../templates.ts';
import { UsageError } from '../usage-error.ts';
import { defineCommand, type Command, type CommandContext } from './command.ts';

/** GitHub reads workflows only at the top of the repository. */
const WORKFLOW = '.github/workflows/barksim.yml';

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
  const files = await loadScenarioFiles(await findProject(project.directory));
  const names = files.flatMap(({ scenarios }) => scenarios.map(({ name }) => name));
  if (names.length === 0) return initFirstScenario(terminal, project);

  const repository = repositoryOf(project);
  const debianPackages = debianPackagesOf(findServers(project));
  writeNewFiles(terminal, {
    [path.join(repository, WORKFLOW)]: await workflowOf(project, { repository, names, debianPackages }),
  });
  const note = `This project has scenarios, so \`init\` adds none. Its workflow is for ${names.join(', ')}.`;
  print(terminal, `\n${wrapped(printable(note), terminal.width)}`);
  warnAboutInstallation(terminal, project);
  return EXIT.pass;
}

async function initFirstScenario(terminal: Terminal, project: UserProject): Promise<ExitStatus> {
  const { directory } = project;
  const scenario = await chooseFirstScenario(project);
  const test = firstTestOf(project, scenario);
  const repository = repositoryOf(project);
  const { name, debianPackages = [] } = scenario;
  writeNewFiles(terminal, {
    [path.join(directory, scenario.file)]: scenario.text,
    [path.join(directory, test.file)]: test.text,
    [path.join(repository, WORKFLOW)]: await workflowOf(project, { repository, names: [name], debianPackages }),
  });
  if (scenario.note !== undefined) print(terminal, `\n${wrapped(printable(scenario.note), terminal.width)}`);
  warnAboutInstallation(terminal, project);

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

function repositoryOf({ directory }: UserProject): string {
  return path.dirname(findUpwards(directory, ['.git']) ?? path.join(directory, '.git'));
}

function warnAboutInstallation(terminal: Terminal, project: UserProject): void {
  const { directory, packages } = project;
  const [, tarball] = /^file:(.*)/.exec(packages['barksim'] ?? '') ?? [];
  if (tarball !== undefined && !path.resolve(directory, tarball).startsWith(repositoryOf(project) + path.sep))
    print(
      terminal,
      `\nThe workflow cannot install ${tarball}. Copy it into the repository, and install it from there.`,
    );

  // barksim is not on npm, where its name may belong to a stranger.
  if (!('barksim' in packages)) {
    const line = commandLine(project, 'add', '-D', 'path/to/barksim.tgz');
    print(terminal, `\nbarksim is not a dependency of this project yet. Add it with \`${line}\`.`);
  }
}

/** Takes the texts by absolute path, and prints what happened to each. */
function writeNewFiles(terminal: Terminal, files: Readonly<Record<string, string>>): void {
  const rows = Object.entries(files).map(([absolute, text]) => {
    const file = path.relative('', absolute);
    return [file, writeNewFile(file, text) ? 'written' : 'exists, not changed'];
  });
  print(terminal, alignedRows(rows));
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
