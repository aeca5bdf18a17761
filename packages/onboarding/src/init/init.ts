/**
 * `barksim init`: writes the scenario of the project's service. Once that tests something, also a test and a CI
 * workflow.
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
import { isFile, nearestWith, relativePath, type Package } from '../repository/packages.ts';
import { callsDocker } from '../repository/scripts.ts';
import { Consent } from './consent.ts';
import type { Finding } from './examine-service.ts';
import { hasDatabaseClient, systemPackagesOf } from './find-servers.ts';
import type { TestedScenario } from './first-test.ts';
import { signed, stateOf, writeFiles, type Files } from './project-files.ts';
import { findRecording, linesToAdd, RECORDED_REQUESTS } from './recording.ts';
import type { SystemPackage } from './server-kinds.ts';
import { findServices } from './start-command.ts';
import { askForData, readAnswer, recallAnswer, type Schema } from './starting-data.ts';
import { readTemplate } from './templates.ts';
import { commandLine, examineProject, isEmpty, type Context, type UserProject } from './user-project.ts';
import { workflowOf } from './workflow.ts';

/** A command to try next, and what it does. */
type Hint = [command: string, effect: string];

const SERVICE_SEEDS = 20;
const OUTPUT_LINES = 8;
const MAX_LINE_LENGTH = 1_500;
/** Matches a stack trace, and captures its first two frames. */
const OUTER_FRAMES = /((?: at [^:]+:\d+\)?){2})(?: at [^:]+:\d+\)?)+/g;
/** GitHub reads workflows only at the top of the repository. */
const WORKFLOW = '.github/workflows/barksim.yml';
const LOCK_FILES = ['package-lock.json', 'pnpm-lock.yaml', 'yarn.lock', 'bun.lock'];
const FOR_SCHEMA = 'set up the database from a temporary copy of your project';
const VERDICTS = {
  invalid: 'Not tested: the scenario cannot run until you fix that error.',
  broken: 'Not tested: the scenario cannot run.',
  stopped: 'Not tested: the service does not start.',
  failing: 'The service fails even without faults.',
};

export interface InitOptions {
  /** Writes a small example, instead of a scenario for the project's service. */
  readonly wantsExample?: boolean | undefined;
  /** Writes only a dev container file. */
  readonly wantsContainer?: boolean | undefined;
  /** Writes only a scenario for a cluster of this Linux program. */
  readonly cluster?: string | undefined;
  /** Says what creates the tables and first rows, so that `init` doesn't ask. */
  readonly data?: string | undefined;
  /** Runs the scripts of the project, and saves a copy of a database, without asking. */
  readonly isYes?: boolean | undefined;
}

/** Does the work of `barksim init`. Rejects with UsageError if the project doesn't allow it. */
export function init(project: Project, terminal: Terminal, options: InitOptions = {}): Promise<Outcome> {
  const { cluster, wantsContainer = false, wantsExample = false, isYes = false } = options;
  return withinProject(project, async () => {
    const context = { terminal, project: await examineProject(project), consent: new Consent(terminal, isYes) };
    if (cluster !== undefined) return initCluster(context, cluster);
    if (wantsContainer) return initContainer(context);
    return wantsExample ? initExample(context) : initWhatIsMissing(context, options.data);
  });
}

/** Writes only the file of a dev container. */
function initContainer({ terminal, project }: Context): Outcome {
  const [usual, other] = ['.devcontainer/devcontainer.json', '.devcontainer.json'].map((name) =>
    path.relative('', path.join(project.directory, name)),
  ) as [string, string];
  const file = fs.existsSync(other) ? other : usual;
  const text = readTemplate('devcontainer.json').replace('npm install', commandLine(project, 'install'));
  const isNew = !fs.existsSync(file);
  writeFiles(terminal, { [file]: text });
  const next = isNew
    ? 'Open the project in the container, in VS Code with "Dev Containers: Reopen in Container". Run barksim there.'
    : 'Real servers need these packages of Debian in your container: postgresql redis-server gcc libc6-dev';
  terminal.print(`\n${wrapped(next, terminal.width)}`);
  return 'pass';
}

/**
 * Writes only the scenario of a cluster. It does not run the program. Throws UsageError if that is no executable file.
 */
function initCluster({ terminal, project }: Context, program: string): Outcome {
  if (!isFile(program) || (fs.statSync(program).mode & 0o111) === 0)
    throw new UsageError(
      `--cluster '${program}' is no executable file: build your program, and give its path, such as ./kv`,
    );
  const command = `./${relativePath(project.directory, path.resolve(program))}`;
  const text = readTemplate('cluster.sim.mjs').replace("'./program'", () => inspect(command));
  writeFiles(terminal, { [path.join(project.directory, 'sim/cluster.sim.mjs')]: signed(text) });
  printParagraph(terminal, 'To do: put the flags of your program and two requests of its API into that file.');
  warnIfNoDependency(terminal, project);
  printHints(terminal, project, [
    [barksimLine(project, 'run cluster --seed no-faults --notes'), 'shows the logs and the requests of one run'],
    [barksimLine(project, 'fuzz cluster --seeds 20'), 'adds crashes and partitions'],
  ]);
  return 'pass';
}

async function initWhatIsMissing(context: Context, data: string | undefined): Promise<Outcome> {
  const { project } = context;
  const files = findScenarioFiles(await findLayout(project.directory));
  // A file in TypeScript outside of `src` would change the layout of the project's build.
  const usual = path.join(project.directory, 'sim/service.sim.mjs');
  const earlier = files.find((file) => file === usual || stateOf(file) !== 'foreign');
  const writesService =
    earlier === undefined ? files.length === 0 && !isEmpty(project) : stateOf(earlier) === 'unedited';
  if (data?.trim() === '') throw new UsageError("--data is empty: expected a command, SQL files, 'copy URL' or none");
  if (data !== undefined && !writesService)
    throw new UsageError(
      '--data is only for a service scenario that `init` writes. In your own or an edited one, set `migrate` or `sql`',
    );
  if (earlier === undefined && files.length > 0) return initWorkflow(context, files);
  if (earlier === undefined && isEmpty(project)) return initExample(context);
  return initService(context, earlier ?? usual, data);
}

async function initWorkflow(context: Context, files: readonly string[]): Promise<Outcome> {
  const { terminal, project } = context;
  const loaded = await loadScenarioFiles(await findLayout(project.directory));
  const names = loaded.flatMap(({ scenarios }) => scenarios.map(({ name }) => name));
  writeFiles(terminal, await workflowFile(context, names, systemPackagesOf(findServices(project)[0] ?? project)));
  printParagraph(
    terminal,
    `This project has scenarios, so \`init\` adds none. Its workflow is for ${names.join(', ')}.`,
  );
  adviseOnRecording(terminal, project, files);
  warnAboutInstallation(terminal, project);
  return 'pass';
}

function initExample(context: Context): Promise<Outcome> {
  const { project } = context;
  const file = `sim/counter.sim.${project.extension}`;
  const text = readTemplate(`counter.sim.${project.isTypeScript ? 'ts' : 'js'}`);
  return addTest(context, {
    scenario: { name: 'counter', file, claim: 'the counter is linearizable', seeds: 200 },
    files: { [path.join(project.directory, file)]: text },
    systemPackages: [],
    hint: [
      barksimLine(project, 'fuzz counter --bug answers-before-saving'),
      'plants a bug in the counter, and finds it',
    ],
  });
}

async function initService(context: Context, file: string, data: string | undefined): Promise<Outcome> {
  const { terminal, project, consent } = context;
  const [service, ...others] = findServices(project);
  const isEdited = ['edited', 'foreign'].includes(stateOf(file));
  if (service === undefined && !isEdited) {
    printParagraph(
      terminal,
      'Not tested: `init` finds no service. It expects a script "start" or "dev" that runs a file with Node.js, or Next.js, React Router, SvelteKit or Nuxt.',
    );
    printHints(terminal, project, [[barksimLine(project, 'init --example'), 'writes a small example']]);
    return 'inconclusive';
  }
  const tell = (text: string): void => terminal.printProgress(wrapped(printable(text), terminal.width));
  const folders = others.map(({ directory }) => path.relative('', directory) || '.');
  if (others.length > 0)
    tell(`There are more services in ${folders.join(', ')}. To test one, run \`init\` in its folder.`);
  if (!isEdited && !checkPrisma(context, service!)) return 'inconclusive';
  const { examineScenario, examineService } = await import('./examine-service.ts');
  const earlierText = isFile(file) ? fs.readFileSync(file, 'utf8') : '';
  if (!isEdited) consent.recall(earlierText);
  const schema = isEdited ? {} : await chooseData(context, service!, data?.trim() ?? recallAnswer(earlierText));
  const examine = isEdited ? examineScenario : examineService;
  const finding =
    schema && (await examine({ project, service: service ?? project, file, earlierText, schema, consent, tell }));
  if (finding !== undefined) printFinding(terminal, finding);
  printRefusals(context);
  if (finding === undefined) return 'inconclusive';
  adviseOnRecording(terminal, project, isEdited ? [file] : [], finding.state === 'tested');
  terminal.print('');
  if (finding.state !== 'tested') return stopUntested(terminal, project, finding, finding.state);
  return addTest(context, {
    ...finding,
    scenario: {
      name: finding.name,
      file: relativePath(project.directory, file),
      claim: 'the service survives faults',
      seeds: SERVICE_SEEDS,
    },
    hint: [
      barksimLine(project, `fuzz ${finding.name} --seeds ${5 * SERVICE_SEEDS}`),
      'searches longer, and shows what was tested',
    ],
  });
}

/** Returns undefined if the user gives no answer, or doesn't allow what it needs. */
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
      source === undefined ? `Answer with \`${line}\`.` : 'To save the copy without a question, add --yes.';
    printParagraph(terminal, `Not tested: \`init\` needs your tables and first rows. ${advice}`);
    return undefined;
  }
  const schema = readAnswer(answer, service, project.directory);
  return (await consent.allows(schema.commands ?? [], FOR_SCHEMA)) ? schema : undefined;
}

/** Returns false, and says why, if the service has a client of Prisma that cannot run yet. */
function checkPrisma({ terminal, project }: Context, service: Package): boolean {
  const prisma = findPrisma(service);
  if (prisma === undefined) return true;
  const limit = describeLimit(prisma);
  if (limit !== undefined) {
    printParagraph(terminal, `Not tested: ${limit}`);
    return false;
  }
  const missing = listMissingPackages(service, prisma);
  if (missing.size === 0) return true;
  printParagraph(
    terminal,
    `Not tested: barksim runs Prisma ${prisma.version} with Prisma's engines in WebAssembly instead of its native ones. Your code stays as it is. Install what they need, and run \`init\` again:`,
  );
  for (const [directory, names] of missing) {
    const [folder, install] = [path.relative('', directory), commandLine(project, 'add', '-D', '-E', ...names)];
    terminal.print(`\n  ${folder === '' ? install : `(cd ${folder} && ${install})`}`);
  }
  return false;
}

function printFinding(terminal: Terminal, { facts, openPoints, output }: Finding): void {
  if (facts.length > 0) printParagraph(terminal, facts.join(' '));
  const lines = [...new Set(output.map((text) => text.replace(OUTER_FRAMES, '$1')))]
    .filter((text) => !openPoints.includes(`${text}.`))
    .slice(-OUTPUT_LINES)
    .flatMap((text) => text.split('\n').map((line) => line.slice(0, MAX_LINE_LENGTH)));
  if (lines.length > 0)
    terminal.print(`\nThe dry run ends with:\n${lines.map((line) => `  ${printable(line)}`).join('\n')}`);
  for (const point of openPoints) printParagraph(terminal, `To do: ${point}`);
}

/** Names the commands that have been refused since the last call. */
function printRefusals({ terminal, project, consent }: Context): void {
  const lines = consent.takeRefused().map((line) => `\`${line}\``);
  if (lines.length === 0) return;
  const advice = terminal.canAsk
    ? `. If you change your mind, run \`${barksimLine(project, 'init')}\` again.`
    : ', because it has no terminal in which to ask you. To allow that, add --yes.';
  printParagraph(terminal, `\`init\` did not run ${lines.join(', ')}${advice}`);
}

/** Writes neither a test nor a workflow, because they would test nothing, or fail. */
function stopUntested(
  terminal: Terminal,
  project: UserProject,
  { files, name }: Finding,
  state: Exclude<Finding['state'], 'tested'>,
): Outcome {
  if (Object.keys(files).length > 0) writeFiles(terminal, files);
  const again: Hint = [barksimLine(project, 'init'), 'tries again, and keeps your edits'];
  if (state === 'unused') {
    const hasRecording = findRecording(project.directory) !== undefined;
    const advice = hasRecording ? '' : ' Most writes need a login or a valid body, so record some.';
    printParagraph(terminal, `Not tested: the workload is incomplete.${advice}`);
    printHints(terminal, project, [...recordingHints(project), again]);
    return 'inconclusive';
  }
  printParagraph(terminal, VERDICTS[state]);
  printHints(terminal, project, [[barksimLine(project, `run ${name} --seed no-faults`), 'shows what happens'], again]);
  if (state === 'invalid') return 'usage';
  return state === 'failing' ? 'violation' : 'inconclusive';
}

/** Tests come second, because they may mock the database. A recorded command cannot reach Docker. */
function recordingHints(project: UserProject): Hint[] {
  const exists = (name: string): boolean => name in project.scripts && (name !== 'test' || project.testScript !== '');
  const hint = (names: string[], effect: string, fallback?: string): Hint[] => {
    const script = names.find((name) => exists(name) && !callsDocker(project, name));
    const command = script === undefined ? fallback : commandLine(project, 'run', script);
    return command === undefined ? [] : [[barksimLine(project, `record -- ${command}`), effect]];
  };
  return [
    ...hint(['start', 'preview', 'start:dev', 'dev'], 'records while you use the service', 'START_COMMAND'),
    ...hint(['test:e2e', 'test:api', 'test:integration', 'test'], 'records the requests of your API tests'),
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

interface WorkingScenario extends Pick<Finding, 'files' | 'systemPackages'> {
  readonly scenario: TestedScenario;
  readonly hint: Hint;
}

/** Writes the files of a scenario, with its test and its workflow. */
async function addTest(context: Context, working: WorkingScenario): Promise<Outcome> {
  const { terminal, project, consent } = context;
  const { directory } = project;
  const { scenario, files, systemPackages, hint } = working;
  const { placeTest } = await import('./place-test.ts');
  const test = await placeTest(project, scenario, consent);
  const workflow = await workflowFile(context, [scenario.name], systemPackages, scenario.seeds);
  writeFiles(terminal, { ...files, [path.join(directory, test.file)]: test.text, ...workflow });
  warnAboutInstallation(terminal, project);
  if (!findScenarioFiles(await findLayout(directory)).includes(path.join(directory, scenario.file))) {
    terminal.printProgress('');
    throw new UsageError(`the config file does not match ${scenario.file}: add it to \`scenarios\``);
  }
  if (test.isMatched === undefined) {
    const problem = consent.takeRefused().length > 0 ? 'was not allowed to run' : 'fails';
    printParagraph(
      terminal,
      `\`${test.listCommand}\` ${problem}, so check that your test runner matches ${test.file}.`,
    );
  }
  if (test.isMatched === false)
    terminal.print(`\nThe configuration of your test runner does not match ${test.file}. Add the file to it.`);
  const seeds: Hint = [
    barksimLine(project, `fuzz ${scenario.name} --seeds ${scenario.seeds}`),
    'runs the seeds of the test',
  ];
  printHints(terminal, project, [test.isMatched ? [test.command, 'runs the test'] : seeds, hint]);
  return 'pass';
}

async function workflowFile(
  { project }: Context,
  names: readonly string[],
  systemPackages: readonly SystemPackage[],
  maxSeeds = Infinity,
): Promise<Files> {
  const repository = repositoryOf(project);
  const text = await workflowOf(project, { repository, names, systemPackages, maxSeeds });
  return { [path.join(repository, WORKFLOW)]: text };
}

function barksimLine(project: UserProject, args: string): string {
  // Yarn 1 drops the separator.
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

function repositoryOf({ directory }: UserProject): string {
  return nearestWith('.git', directory) ?? directory;
}

function warnAboutInstallation(terminal: Terminal, project: UserProject): void {
  const { directory, packages } = project;
  const [, tarball] = /^file:(.*)/.exec(packages['barksim'] ?? '') ?? [];
  if (tarball !== undefined && !path.resolve(directory, tarball).startsWith(repositoryOf(project) + path.sep))
    terminal.print(`\nThe workflow cannot install ${tarball}. Copy it into the repository, and install it from there.`);
  const needed = LOCK_FILES.concat(tarball ?? []).map((name) => path.resolve(directory, name));
  for (const file of needed.filter((each) => isFile(each) && findIgnoredPart(each, directory) !== undefined))
    terminal.print(`\nThe workflow needs ${path.relative('', file)}, which git ignores. Add it with \`git add -f\`.`);
  warnIfNoDependency(terminal, project);
}

/** barksim is not on npm, where its name may belong to a stranger. */
function warnIfNoDependency(terminal: Terminal, project: UserProject): void {
  if (!('barksim' in project.packages)) {
    const line = commandLine(project, 'add', '-D', 'path/to/barksim.tgz');
    terminal.print(`\nbarksim is not a dependency of this project yet. Add it with \`${line}\`.`);
  }
}
