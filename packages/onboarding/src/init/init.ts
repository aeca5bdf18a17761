/**
 * `barksim init` writes a scenario for the project's service. If the scenario passes a fault-free run, `init` also
 * writes a CI workflow.
 */
import fs from 'node:fs';
import path from 'node:path';
import { inspect } from 'node:util';
import { printable, wrapped } from '@barksim/debugger';
import { findIgnoredPart } from '@barksim/processes';
import {
  findLayout,
  findScenarioFiles,
  loadScenarioFiles,
  UsageError,
  withinProject,
  type Project,
} from '@barksim/project';
import type { Outcome, Terminal } from '../terminal.ts';
import { describeLimit, findPrisma, listMissingPackages } from '../prisma/find-prisma.ts';
import { isFile, relativePath, type Package } from '../repository/packages.ts';
import { callsDocker } from '../repository/scripts.ts';
import { Consent } from './consent.ts';
import type { Assessment } from './examine-service.ts';
import { hasDatabaseClient, systemPackagesOf } from './find-servers.ts';
import { firstTestOf } from './first-test.ts';
import { signed, stateOf, writeFiles, type Files } from './project-files.ts';
import { findRecording, linesToAdd, RECORDED_REQUESTS } from './recording.ts';
import { findServices } from './start-command.ts';
import { askForData, readAnswer, recallAnswer, type Schema } from './starting-data.ts';
import { readTemplate } from './templates.ts';
import { commandLine, examineProject, isEmpty, type Context, type UserProject } from './user-project.ts';
import { workflowFile } from './workflow.ts';

/** A command to try next, and what it does. */
type Hint = [command: string, effect: string];

const SERVICE_SEEDS = 20;
const OUTPUT_LINES = 8;
const MAX_LINE_LENGTH = 1_500;
/** Matches a stack trace and captures its first two frames. */
const OUTER_FRAMES = /((?: at [^:]+:\d+\)?){2})(?: at [^:]+:\d+\)?)+/g;
const LOCK_FILES = ['package-lock.json', 'pnpm-lock.yaml', 'yarn.lock', 'bun.lock'];
const FOR_SCHEMA = 'set up the database (working in a temporary copy of your project)';
const VERDICTS = {
  invalid: 'Setup is not finished: the scenario cannot run until you fix the error above.',
  broken: 'Setup is not finished: the scenario cannot run.',
  stopped: 'Setup is not finished: the service does not start.',
  failing: 'The service fails even without faults.',
};

export interface InitOptions {
  /** Writes a small example instead of a scenario for the project's service. */
  readonly wantsExample?: boolean | undefined;
  /** Writes only a dev container file. */
  readonly wantsContainer?: boolean | undefined;
  /** The path of a Linux program. If set, `init` only writes a cluster scenario for it. */
  readonly cluster?: string | undefined;
  /** How to create the tables and seed data. If set, `init` doesn't ask. */
  readonly data?: string | undefined;
  /** Skips confirmation before running the project's scripts or saving a database copy. */
  readonly isYes?: boolean | undefined;
}

/** Runs `barksim init`. Rejects with a UsageError if the options or the project are invalid. */
export function init(project: Project, terminal: Terminal, options: InitOptions = {}): Promise<Outcome> {
  const { cluster, wantsContainer = false, wantsExample = false, isYes = false } = options;
  return withinProject(project, async () => {
    const context = { terminal, project: await examineProject(project), consent: new Consent(terminal, isYes) };
    if (cluster !== undefined) return initCluster(context, cluster);
    if (wantsContainer) return initContainer(context);
    return wantsExample ? initExample(context) : initWhatIsMissing(context, options.data);
  });
}

function initContainer({ terminal, project }: Context): Outcome {
  const pathOf = (name: string): string => path.relative('', path.join(project.directory, name));
  const usual = pathOf('.devcontainer/devcontainer.json');
  const other = pathOf('.devcontainer.json');
  const file = fs.existsSync(other) ? other : usual;
  const text = readTemplate('devcontainer.json').replace('npm install', commandLine(project, 'install'));
  const isNew = !fs.existsSync(file);
  writeFiles(terminal, { [file]: text });
  const next = isNew
    ? 'Open the project in the container and run barksim there. In VS Code, use "Dev Containers: Reopen in Container".'
    : 'To run real servers, add these Debian packages to your container: postgresql redis-server gcc libc6-dev';
  terminal.print(`\n${wrapped(next, terminal.width)}`);
  return 'pass';
}

/** Writes a cluster scenario without running the program. Throws UsageError if `program` is not an executable file. */
function initCluster({ terminal, project }: Context, program: string): Outcome {
  if (!isFile(program) || (fs.statSync(program).mode & 0o111) === 0)
    throw new UsageError(
      `--cluster '${program}' is not an executable file: build your program and pass its path, such as ./kv`,
    );
  const command = `./${relativePath(project.directory, path.resolve(program))}`;
  const text = readTemplate('cluster.sim.mjs').replace("'./program'", () => inspect(command));
  writeFiles(terminal, { [path.join(project.directory, 'sim/cluster.sim.mjs')]: signed(text) });
  printParagraph(terminal, "To do: edit that file to set your program's flags and its read and write requests.");
  warnIfNoDependency(terminal, project);
  printHints(terminal, project, [
    [barksimLine(project, 'run cluster --seed no-faults --notes'), 'shows the logs and requests from one run'],
    [barksimLine(project, 'fuzz cluster --seeds 20'), 'adds crashes and partitions'],
  ]);
  return 'pass';
}

async function initWhatIsMissing(context: Context, data: string | undefined): Promise<Outcome> {
  const { project } = context;
  const files = findScenarioFiles(await findLayout(project.directory));
  // Use JavaScript, because a TypeScript file outside `src` would change the layout of the project's build output.
  const usual = path.join(project.directory, 'sim/service.sim.mjs');
  const earlier = files.find((file) => file === usual || stateOf(file) !== 'foreign');
  const writesService =
    earlier === undefined ? files.length === 0 && !isEmpty(project) : stateOf(earlier) === 'unedited';
  if (data?.trim() === '') throw new UsageError("--data is empty: expected a command, SQL files, 'copy URL' or none");
  if (data !== undefined && !writesService)
    throw new UsageError(
      '--data only applies when `init` generates a service scenario. ' +
        'If you wrote or edited your scenario, set `migrate` or `sql` there',
    );
  if (earlier === undefined && files.length > 0) return initWorkflow(context, files);
  if (earlier === undefined && isEmpty(project)) return initExample(context);
  return initService(context, earlier ?? usual, data);
}

async function initWorkflow(context: Context, files: readonly string[]): Promise<Outcome> {
  const { terminal, project } = context;
  const loaded = await loadScenarioFiles(await findLayout(project.directory));
  const names = loaded.flatMap(({ scenarios }) => scenarios.map(({ name }) => name));
  const systemPackages = systemPackagesOf(findServices(project)[0] ?? project);
  writeFiles(terminal, await workflowFile(project, names, systemPackages));
  printParagraph(
    terminal,
    `This project already has scenarios, so \`init\` didn't add one. The workflow runs ${names.join(', ')}.`,
  );
  adviseOnRecording(terminal, project, files);
  warnAboutInstallation(terminal, project);
  return 'pass';
}

async function initExample(context: Context): Promise<Outcome> {
  const { terminal, project } = context;
  const file = `sim/counter.sim.${project.extension}`;
  const test = firstTestOf(project, file);
  await addScenario(context, path.join(project.directory, file), {
    [path.join(project.directory, file)]: readTemplate(`counter.sim.${project.isTypeScript ? 'ts' : 'js'}`),
    [path.join(project.directory, test.file)]: test.text,
    ...(await workflowFile(project, ['counter'], [])),
  });
  printHints(terminal, project, [
    [test.command, 'runs the test'],
    [barksimLine(project, 'fuzz counter --bug answers-before-saving'), 'plants a bug in the counter and finds it'],
  ]);
  return 'pass';
}

async function initService(context: Context, file: string, data: string | undefined): Promise<Outcome> {
  const { terminal, project, consent } = context;
  const [service, ...others] = findServices(project);
  const isEdited = ['edited', 'foreign'].includes(stateOf(file));
  if (service === undefined && !isEdited) {
    printParagraph(
      terminal,
      "Setup is not finished: `init` didn't find a service. It looks for a `start` or `dev` script that runs " +
        'a file with Node.js, or for a Next.js, React Router, Remix, SvelteKit or Nuxt app.',
    );
    printHints(terminal, project, [[barksimLine(project, 'init --example'), 'writes a small example']]);
    return 'inconclusive';
  }
  const onProgress = (text: string): void => terminal.printProgress(wrapped(printable(text), terminal.width));
  const folders = others.map(({ directory }) => path.relative('', directory) || '.');
  if (others.length > 0)
    onProgress(`There are more services in ${folders.join(', ')}. To test one, run \`init\` in its folder.`);
  if (!isEdited && !checkPrisma(context, service!)) return 'inconclusive';
  const { examineScenario, examineService } = await import('./examine-service.ts');
  const earlierText = isFile(file) ? fs.readFileSync(file, 'utf8') : '';
  if (!isEdited) consent.recall(earlierText);
  const schema = isEdited ? {} : await chooseData(context, service!, data?.trim() ?? recallAnswer(earlierText));
  const examine = isEdited ? examineScenario : examineService;
  const assessment =
    schema && (await examine({ project, service: service ?? project, file, earlierText, schema, consent, onProgress }));
  if (assessment !== undefined) printAssessment(terminal, assessment);
  printRefusals(context);
  if (assessment === undefined) return 'inconclusive';
  adviseOnRecording(terminal, project, isEdited ? [file] : [], assessment.state === 'tested');
  terminal.print('');
  if (assessment.state !== 'tested') return stopUntested(terminal, project, assessment, assessment.state);
  const { name, files, systemPackages } = assessment;
  const workflow = await workflowFile(project, [name], systemPackages, SERVICE_SEEDS);
  await addScenario(context, file, { ...files, ...workflow });
  printHints(terminal, project, [
    [barksimLine(project, `fuzz ${name} --seeds ${SERVICE_SEEDS}`), 'runs the same seeds as a pull request'],
  ]);
  return 'pass';
}

/** Determines how to set up the database. Returns undefined if the user doesn't answer or declines a command. */
async function chooseData(context: Context, service: Package, given: string | undefined): Promise<Schema | undefined> {
  const { terminal, project } = context;
  if (given !== undefined) return followAnswer(context, service, given);
  if (!hasDatabaseClient(service)) return {};
  let typed = await askForData(terminal, service, project);
  for (;;) {
    try {
      return await followAnswer(context, service, typed);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      terminal.printProgress(wrapped(printable(error.message), terminal.width));
      typed = await terminal.ask('Answer:');
    }
  }
}

async function followAnswer(context: Context, service: Package, typed: string): Promise<Schema | undefined> {
  const { terminal, project, consent } = context;
  const [, source] = /^copy(?: +|$)(.*)/.exec(typed) ?? [];
  const { copyDatabase } = await import('./copy-database.ts');
  const answer = source === undefined ? typed : await copyDatabase(context, service, source);
  if (!answer) {
    const line = barksimLine(project, "init --yes --data 'ANSWER'");
    const advice =
      source === undefined ? `To answer, run \`${line}\`.` : 'To save the copy without being asked, add --yes.';
    printParagraph(
      terminal,
      `Setup is not finished: \`init\` needs to know what creates your tables and seed data. ${advice}`,
    );
    return undefined;
  }
  const schema = readAnswer(answer, service, project.directory);
  return (await consent.allows(schema.commands ?? [], FOR_SCHEMA)) ? schema : undefined;
}

/** Checks that the service's Prisma client, if any, can run. If it can't, prints the reason and returns false. */
function checkPrisma({ terminal, project }: Context, service: Package): boolean {
  const prisma = findPrisma(service);
  if (prisma === undefined) return true;
  const limit = describeLimit(prisma);
  if (limit !== undefined) {
    printParagraph(terminal, `Setup is not finished: ${limit}`);
    return false;
  }
  const missing = listMissingPackages(service, prisma);
  if (missing.size === 0) return true;
  printParagraph(
    terminal,
    `Setup is not finished: barksim runs Prisma ${prisma.version} with its WebAssembly engines instead of ` +
      "the native ones. You don't need to change your code. Install these packages, then run `init` again:",
  );
  for (const [directory, names] of missing) {
    const folder = path.relative('', directory);
    const install = commandLine(project, 'add', '-D', '-E', ...names);
    terminal.print(`\n  ${folder === '' ? install : `(cd ${folder} && ${install})`}`);
  }
  return false;
}

function printAssessment(terminal: Terminal, { facts, todos, output }: Assessment): void {
  if (facts.length > 0) printParagraph(terminal, facts.join(' '));
  const lines = [...new Set(output.map((text) => text.replace(OUTER_FRAMES, '$1')))]
    .slice(-OUTPUT_LINES)
    .flatMap((text) => text.split('\n').map((line) => line.slice(0, MAX_LINE_LENGTH)));
  if (lines.length > 0)
    terminal.print(`\nLast output from the dry run:\n${lines.map((line) => `  ${printable(line)}`).join('\n')}`);
  for (const todo of todos) printParagraph(terminal, `To do: ${todo}`);
}

/** Prints the project commands that `init` wasn't allowed to run, unless they were already printed. */
function printRefusals({ terminal, project, consent }: Context): void {
  const lines = consent.takeRefused().map((line) => `\`${line}\``);
  if (lines.length === 0) return;
  const advice = terminal.canAsk
    ? `. If you change your mind, run \`${barksimLine(project, 'init')}\` again.`
    : ", because it can't ask for permission without a terminal. Add --yes to allow this.";
  printParagraph(terminal, `\`init\` did not run ${lines.join(', ')}${advice}`);
}

/** Ends `init` when the scenario doesn't pass yet. Writes it without a CI workflow, and prints next steps. */
function stopUntested(
  terminal: Terminal,
  project: UserProject,
  { files, name }: Assessment,
  state: Exclude<Assessment['state'], 'tested'>,
): Outcome {
  if (Object.keys(files).length > 0) writeFiles(terminal, files);
  const again: Hint = [barksimLine(project, 'init'), 'tries again, keeping your edits'];
  if (state === 'unused') {
    const hasRecording = findRecording(project.directory) !== undefined;
    const advice = hasRecording ? '' : ' Most writes need a login or a valid body, so record some real requests.';
    printParagraph(terminal, `Setup is not finished: the workload is incomplete.${advice}`);
    printHints(terminal, project, [...recordingHints(project), again]);
    return 'inconclusive';
  }
  printParagraph(terminal, VERDICTS[state]);
  printHints(terminal, project, [[barksimLine(project, `run ${name} --seed no-faults`), 'shows what happens'], again]);
  if (state === 'invalid') return 'usage';
  return state === 'failing' ? 'violation' : 'inconclusive';
}

/**
 * Suggests package scripts to run under `barksim record`. The start script comes before the tests, which may mock the
 * database. Scripts that call Docker are skipped, since it's unreachable during a recording.
 */
function recordingHints(project: UserProject): Hint[] {
  const exists = (name: string): boolean => name in project.scripts && (name !== 'test' || project.testScript !== '');
  const hint = (names: string[], effect: string, fallback?: string): Hint[] => {
    const script = names.find((name) => exists(name) && !callsDocker(project, name));
    const command = script === undefined ? fallback : commandLine(project, 'run', script);
    return command === undefined ? [] : [[barksimLine(project, `record -- ${command}`), effect]];
  };
  return [
    ...hint(['start', 'preview', 'start:dev', 'dev'], 'records requests while you use the service', 'START_COMMAND'),
    ...hint(['test:e2e', 'test:api', 'test:integration', 'test'], 'records the requests from your API tests'),
  ];
}

function adviseOnRecording(
  terminal: Terminal,
  { directory }: UserProject,
  files: readonly string[],
  passes = false,
): void {
  const recording = files.length > 0 ? findRecording(directory) : undefined;
  if (recording === undefined) return;
  const text = files.map((file) => fs.readFileSync(file, 'utf8')).join('\n');
  const needsDate = !passes || !text.includes(RECORDED_REQUESTS);
  const lines = linesToAdd(text, needsDate ? recording : { ...recording, startDate: undefined });
  if (lines.length > 0)
    terminal.print(
      `\nTo use the recording, add this to your scenario:\n  ${lines.map((line) => printable(line)).join('\n  ')}`,
    );
}

/** Writes the files for a working scenario. Throws UsageError if the config file doesn't include `scenarioFile`. */
async function addScenario({ terminal, project }: Context, scenarioFile: string, files: Files): Promise<void> {
  writeFiles(terminal, files);
  warnAboutInstallation(terminal, project);
  if (findScenarioFiles(await findLayout(project.directory)).includes(scenarioFile)) return;
  terminal.printProgress('');
  const name = relativePath(project.directory, scenarioFile);
  throw new UsageError(`the config file does not include ${name}: add it to \`scenarios\``);
}

function barksimLine(project: UserProject, args: string): string {
  // Yarn 1 drops the `--` separator.
  if (project.agent === 'yarn' && args.includes(' -- ')) return `npx barksim ${args}`;
  return `${commandLine(project, 'execute-local', 'barksim')} ${args}`;
}

function printParagraph(terminal: Terminal, text: string): void {
  terminal.print(['', ...text.split('\n').map((line) => wrapped(printable(line), terminal.width))].join('\n'));
}

function printHints(terminal: Terminal, { directory }: UserProject, hints: readonly Hint[]): void {
  const move = directory === process.cwd() ? [] : [[`cd ${path.relative('', directory)}`, 'goes to the project']];
  terminal.print('\nNext:');
  terminal.printRows([...move, ...hints]);
}

function warnAboutInstallation(terminal: Terminal, project: UserProject): void {
  const { directory, packages } = project;
  const [, tarball] = /^file:(.*)/.exec(packages['barksim'] ?? '') ?? [];
  if (tarball !== undefined && !path.resolve(directory, tarball).startsWith(project.repository + path.sep))
    terminal.print(`\nThe workflow cannot install ${tarball}. Copy it into the repository and install it from there.`);
  const needed = LOCK_FILES.concat(tarball ?? []).map((name) => path.resolve(directory, name));
  for (const file of needed.filter((each) => isFile(each) && findIgnoredPart(each, directory) !== undefined))
    terminal.print(`\nThe workflow needs ${path.relative('', file)}, which git ignores. Add it with \`git add -f\`.`);
  warnIfNoDependency(terminal, project);
}

/** Warns if barksim isn't a dependency. Suggests a local `.tgz`, since someone else could own the name on npm. */
function warnIfNoDependency(terminal: Terminal, project: UserProject): void {
  if (!('barksim' in project.packages)) {
    const line = commandLine(project, 'add', '-D', 'path/to/barksim.tgz');
    terminal.print(`\nbarksim is not a dependency of this project yet. Add it with \`${line}\`.`);
  }
}
