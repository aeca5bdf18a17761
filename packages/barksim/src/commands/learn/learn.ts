/** `barksim learn`: a course of exercises. Sets up the current exercise and tests the learner's solution. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { exercisePrograms, LADDER, readExerciseFile, skeletonOf, solutionOf, type Exercise } from '@barksim/course';
import { wrapped } from '@barksim/debugger';
import { makeDirectory, writeAtomically } from '@barksim/fuzzer';
import { loadScenarioFile, unknownName, UsageError } from '@barksim/project';
import { defineCommand, refuseOptions } from '../../cli/command.ts';
import { EXIT, type ExitStatus } from '../../exit-status.ts';
import { asSeed } from '../../input/option-values.ts';
import { quoted } from '../../output/shell-words.ts';
import { accessOrRefuse } from '../../output/out-directory.ts';
import { alignedRows } from '../../output/tables.ts';
import { print, type Terminal } from '../../output/terminal.ts';
import { checkSeeds } from '../../test-runners/check-seeds.ts';
import type { SimulationTest } from '../../test-runners/options.ts';
import { SimulationError } from '../../test-runners/simulation-error.ts';
import { DEMONSTRATION_NAMES, showDemonstration } from './learn-demonstration.ts';

const DIRECTORY = 'sim/course';
const PROGRESS_FILE = path.join(DIRECTORY, 'progress.json');
const TEST_OPTIONS: SimulationTest['options'] = {
  seeds: 1_000,
  // Keep shrinking short, because learners rerun the test often.
  shrink: { maxEvents: 1_000_000 },
  failures: path.join(DIRECTORY, 'failures'),
};

/** A tsconfig.json for the learner's editor. */
const TYPESCRIPT_OPTIONS = {
  compilerOptions: {
    module: 'preserve',
    target: 'es2023',
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
  },
};

/** Progress by exercise name. An exercise that the learner picked explicitly takes priority over the course order. */
type Progress = Record<string, { hints: number; isSolved: boolean; isChosen?: boolean } | undefined>;

type Action = (terminal: Terminal, progress: Progress) => Promise<ExitStatus> | ExitStatus;

const ACTIONS: Readonly<Record<string, Action>> = { test: testExercise, watch, hint, list, solution };

export const learnCommand = defineCommand({
  positionals: {
    topic: {
      type: 'string',
      describe:
        `An action (${Object.keys(ACTIONS).join(', ')}), an exercise, ` +
        `or a demonstration (${DEMONSTRATION_NAMES.join(', ')})`,
    },
  },
  options: { seed: { coerce: asSeed, describe: 'Seed to run a demonstration with', defaultDescription: '1' } },
  examples: [
    ['$0 learn', 'Start the next exercise, or test your solution'],
    ['$0 learn watch', 'Test your solution each time you save it'],
    ['$0 learn hint', 'Show the next hint'],
    ['$0 learn election', 'Jump to a specific exercise'],
    ['$0 learn solution', 'Show our solution to the last exercise you solved'],
    ['$0 learn cap', 'See what a partition does to a replicated value'],
  ],
  execute({ terminal }, args) {
    const { topic = 'test', seed = '1' } = args;
    if (DEMONSTRATION_NAMES.includes(topic)) return showDemonstration(terminal, topic, seed);
    const actions = Object.keys(ACTIONS);
    const exercises = LADDER.map(({ name }) => name);
    if (!actions.includes(topic) && !exercises.includes(topic)) {
      const remedy = 'see `barksim learn --help` for topics, or `barksim learn list` for exercises';
      throw unknownName('topic', topic, [...actions, ...exercises, ...DEMONSTRATION_NAMES], remedy);
    }
    refuseOptions(args, ['seed'], 'is only for demonstrations, such as cap');
    return actions.includes(topic)
      ? ACTIONS[topic]!(terminal, readProgress())
      : choose(terminal, readProgress(), topic);
  },
});

/** Switches to the given exercise, even if it was already solved. */
function choose(terminal: Terminal, progress: Progress, wanted: string): Promise<ExitStatus> {
  for (const each of Object.values(progress)) delete each?.isChosen;
  saveProgress(progress, wanted, { isChosen: true });
  return testExercise(terminal, progress);
}

function readProgress(): Progress {
  if (!fs.existsSync(PROGRESS_FILE)) return {};
  try {
    return JSON.parse(fs.readFileSync(PROGRESS_FILE, 'utf8')) as Progress;
  } catch (error) {
    throw new UsageError(`cannot read ${PROGRESS_FILE}: ${(error as Error).message}; repair or delete the file`);
  }
}

function currentExercise(progress: Progress): Exercise | undefined {
  const chosen = LADDER.find(({ name }) => progress[name]?.isChosen === true);
  return chosen ?? LADDER.find(({ name }) => progress[name]?.isSolved !== true);
}

function headingOf({ style }: Terminal, exercise: Exercise): string {
  return style.strong(`Exercise ${LADDER.indexOf(exercise) + 1} of ${LADDER.length}: ${exercise.title}`);
}

/** Tests the learner's solution, or creates the exercise's files if they don't exist yet. */
async function testExercise(terminal: Terminal, progress: Progress): Promise<ExitStatus> {
  const exercise = currentExercise(progress);
  if (exercise === undefined) {
    print(terminal, 'You have solved all the exercises. Run `barksim learn list` to see them.');
    return EXIT.pass;
  }
  const { name, file, hints, afterwards } = exercise;
  const directory = path.join(DIRECTORY, name);
  if (!fs.existsSync(path.join(directory, file))) {
    writeExercise(terminal, exercise);
    return EXIT.pass;
  }
  print(terminal, `${headingOf(terminal, exercise)}\n`);
  const scenarioFile = path.join(directory, 'exercise.sim.ts');
  const { scenarios } = await loadScenarioFile(path.resolve(scenarioFile), path.resolve(directory));
  for (const scenario of scenarios) {
    const test = {
      scenario,
      options: TEST_OPTIONS,
      howToRepeat: () => `${terminal.commandName} learn`,
      howToOpen: (failure: string) => howToOpen(terminal, failure, scenarioFile),
      replaysFailures: false,
    };
    try {
      await checkSeeds(test);
    } catch (error) {
      if (!(error instanceof SimulationError)) throw error;
      // Print the stack, which points to where the learner's code threw.
      print(terminal, error.stack!.replace(`${error.name}: `, ''));
      const taken = progress[name]?.hints ?? 0;
      if (taken < hints.length)
        print(terminal, `\n\`${terminal.commandName} learn hint\` shows hint ${taken + 1} of ${hints.length}.`);
      return EXIT.violation;
    }
  }
  saveProgress(progress, name, { isSolved: true, isChosen: false });
  print(
    terminal,
    `Solved: ${TEST_OPTIONS.seeds!.toLocaleString('en')} seeds pass.\n\n${wrapped(afterwards, terminal.width)}\n`,
  );
  const later = LADDER.slice(LADDER.indexOf(exercise) + 1).find((other) => progress[other.name]?.isSolved !== true);
  if (later !== undefined) saveProgress(progress, later.name, { isChosen: true });
  const next = currentExercise(progress);
  if (next === undefined) print(terminal, 'That was the last exercise.');
  else writeExercise(terminal, next);
  return EXIT.pass;
}

/** Returns commands that open a failure. They pass `--scenario`, since the exercise may not be part of a project. */
function howToOpen({ commandName }: Terminal, failureFile: string, scenarioFile: string): string {
  const files = `${quoted(failureFile)} --scenario ${quoted(scenarioFile)}`;
  return `View:   ${commandName} view ${files} --open\nDebug:  ${commandName} debug ${files}`;
}

function writeExercise(terminal: Terminal, exercise: Exercise): void {
  const directory = path.join(DIRECTORY, exercise.name);
  const purposes: Readonly<Record<string, string>> = {
    'README.md': 'read this first',
    [exercise.file]: 'fill in the blanks in this file',
    'exercise.sim.ts': 'tests your solution',
  };
  const files = [...new Set([...Object.keys(purposes), ...exercisePrograms(exercise)])];
  // The learner may have worked on this exercise before switching to another one.
  const isStarted = fs.existsSync(path.join(directory, exercise.file));
  accessOrRefuse(`cannot write ${directory}`, () => {
    makeDirectory(directory);
    writeAtomically(path.join(DIRECTORY, 'tsconfig.json'), `${JSON.stringify(TYPESCRIPT_OPTIONS, null, 2)}\n`);
    if (isStarted) return;
    for (const file of files) writeAtomically(path.join(directory, file), skeletonOf(readExerciseFile(exercise, file)));
  });
  const rows = files.map((file) => [path.join(directory, file), purposes[file] ?? 'no changes needed']);
  print(
    terminal,
    `${headingOf(terminal, exercise)}\n\n${alignedRows(rows)}\n\nThen run \`${terminal.commandName} learn\` again.`,
  );
}

function saveProgress(progress: Progress, name: string, change: Partial<NonNullable<Progress[string]>>): void {
  progress[name] = { hints: 0, isSolved: false, ...progress[name], ...change };
  makeDirectory(DIRECTORY);
  writeAtomically(PROGRESS_FILE, `${JSON.stringify(progress, null, 2)}\n`);
}

/** Tests the solution on every save. Each test runs in a new process, because Node.js loads a module only once. */
function watch(): Promise<ExitStatus> {
  const test = (): void => void spawnSync(process.execPath, [process.argv[1]!, 'learn'], { stdio: 'inherit' });
  test();
  let timer: NodeJS.Timeout | undefined;
  fs.watch(DIRECTORY, { recursive: true }, (_event, file) => {
    if (file?.endsWith('.ts') !== true) return;
    // Debounce, because editors write a file in several steps.
    clearTimeout(timer);
    timer = setTimeout(test, 100);
  });
  return new Promise(() => {});
}

function hint(terminal: Terminal, progress: Progress): ExitStatus {
  const exercise = currentExercise(progress);
  if (exercise === undefined) throw new UsageError('no hint to show: you have solved all the exercises');
  const { name, hints } = exercise;
  const shown = Math.min((progress[name]?.hints ?? 0) + 1, hints.length);
  saveProgress(progress, name, { hints: shown });
  const texts = hints.slice(0, shown).map((text, at) => wrapped(`${at + 1}. ${text}`, terminal.width, '', '   '));
  print(terminal, `${headingOf(terminal, exercise)}, ${shown} of ${hints.length} hints\n\n${texts.join('\n')}`);
  return EXIT.pass;
}

function list(terminal: Terminal, progress: Progress): ExitStatus {
  const current = currentExercise(progress);
  const statusOf = (exercise: Exercise): string => {
    if (progress[exercise.name]?.isSolved === true) return 'solved';
    return exercise === current ? 'next' : '';
  };
  const rows = LADDER.map((exercise, at) => [`${at + 1}`, exercise.name, exercise.title, statusOf(exercise)]);
  print(terminal, alignedRows(rows));
  return EXIT.pass;
}

function solution(terminal: Terminal, progress: Progress): ExitStatus {
  const last = LADDER.findLast(({ name }) => progress[name]?.isSolved === true);
  if (last === undefined) throw new UsageError('no solution to show: solve an exercise first');
  print(terminal, solutionOf(readExerciseFile(last, last.file)).trimEnd());
  return EXIT.pass;
}
