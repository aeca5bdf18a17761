/** `barksim gallery`: reproduces package bugs and well-known outages, and shows that a fixed variant passes. */
import path from 'node:path';
import { describeFailure, withStory, wrapped } from '@barksim/debugger';
import { findUpwards, unknownName, UsageError } from '@barksim/project';
import { incidents, type Incident } from '@barksim/scenarios';
import { callFromEventLoop, counted } from '@barksim/sim-core';
import { defineCommand, refuseOptions } from '../../cli/command.ts';
import { JSON_OPTION } from '../../cli/shared-options.ts';
import { EXIT, type ExitStatus } from '../../exit-status.ts';
import { runLine } from '../../output/command-lines.ts';
import { quoted } from '../../output/shell-words.ts';
import { alignedRows } from '../../output/tables.ts';
import { print, printJson, type Terminal } from '../../output/terminal.ts';
import {
  copyDefect,
  exhibitOfDefect,
  isInRepository,
  isInstalled,
  listDefects,
  savedFailureOf,
  type Defect,
} from './defects.ts';
import {
  check,
  exhibitOfIncident,
  hunt,
  passesControl,
  reproduce,
  type Exhibit,
  type ExhibitResult,
} from './exhibit.ts';

type Entry = Defect | Incident;

export const galleryCommand = defineCommand({
  positionals: { entry: { type: 'string', describe: 'The name of an entry, such as kafkajs or redis-2013' } },
  options: {
    check: {
      type: 'boolean',
      conflicts: 'hunt',
      describe: 'Check that the saved run fails with the bug and passes without it',
    },
    hunt: {
      type: 'boolean',
      describe: 'Find the failure from scratch, and report how many seeds and how much time it took',
    },
    copy: {
      type: 'boolean',
      conflicts: ['check', 'hunt', 'json'],
      describe: "Copy a bug's scenario to barksim-gallery/ so that you can run and edit it",
    },
    json: JSON_OPTION,
  },
  examples: [
    ['$0 gallery', 'List the entries'],
    ['$0 gallery redis-2013', 'Show how Redis lost writes'],
    ['$0 gallery --check', 'Check all entries'],
  ],
  execute({ project, terminal }, args) {
    const defects = listDefects(project.directory);
    const all = [...defects, ...incidents];
    const entry = args.entry === undefined ? undefined : findEntry(all, args.entry);
    const isJson = args.json === true;
    if (args.copy === true) return copy(terminal, entry, project.directory);
    if (args.check === true || args.hunt === true)
      return runAll(terminal, entry === undefined ? all : [entry], args.hunt === true ? hunt : check, isJson);
    if (entry === undefined) return list(terminal, defects, isJson);
    refuseOptions(args, ['json'], 'needs --check or --hunt to run an entry');
    return isDefect(entry) ? showDefect(terminal, entry) : showIncident(terminal, entry);
  },
});

const isDefect = (entry: Entry): entry is Defect => 'package' in entry;

function findEntry(all: readonly Entry[], id: string): Entry {
  const entry = all.find((each) => each.id === id);
  if (entry !== undefined) return entry;
  const ids = all.map((each) => each.id);
  throw unknownName('entry', id, ids, 'run `barksim gallery` to see all entries');
}

function list(terminal: Terminal, defects: readonly Defect[], isJson: boolean): ExitStatus {
  if (isJson) {
    printJson(terminal, { entries: [...defects, ...incidents].map(({ id, title }) => ({ id, title })) });
    return EXIT.pass;
  }
  const sections = { 'Bugs in published packages': defects, 'Well-known outages, as small models': incidents };
  for (const [heading, entries] of Object.entries(sections))
    print(terminal, `${terminal.style.strong(heading)}\n${alignedRows(entries.map(({ id, title }) => [id, title]))}\n`);
  print(terminal, `Show one: ${terminal.commandName} gallery NAME`);
  return EXIT.pass;
}

function showIncident(terminal: Terminal, incident: Incident): Promise<ExitStatus> {
  const { title, source, scenario, bug } = incident;
  print(
    terminal,
    `${terminal.style.strong(title)}\nThis is a model of the bug, not the real system. Original report:\n${source}\n`,
  );
  const exhibit = exhibitOfIncident(incident);
  const command = runLine(terminal, scenario.name, exhibit.seed, { bug });
  return callFromEventLoop(() => show(terminal, exhibit, command, `without the bug ${bug}`));
}

async function showDefect(terminal: Terminal, defect: Defect): Promise<ExitStatus> {
  const { id, title, cause, control, versions } = defect;
  print(terminal, terminal.style.strong(`${defect.package} ${versions[defect.package]}: ${title}`));
  print(terminal, `${wrapped(cause, terminal.width)}\n`);
  const command = `${terminal.commandName} gallery ${id}`;
  if (isInstalled(defect)) {
    const exhibit = await exhibitOfDefect(defect);
    return callFromEventLoop(() => show(terminal, exhibit, command, control));
  }
  print(terminal, 'This is a saved report. To reproduce the bug, copy the scenario and install its packages.\n');
  print(terminal, describeFailure(savedFailureOf(defect), undefined, terminal));
  print(terminal, `\n${terminal.style.strong('Copy:')} ${command} --copy`);
  return EXIT.pass;
}

function show(terminal: Terminal, exhibit: Exhibit, command: string, change: string): ExitStatus {
  const failure = reproduce(exhibit);
  if (failure === undefined) {
    print(terminal, 'This run no longer fails. Add --hunt to try other seeds.');
    return EXIT.violation;
  }
  print(terminal, `${describeFailure(withStory(exhibit.broken, failure), command, terminal)}\n`);
  const passes = passesControl(exhibit, failure);
  print(terminal, wrapped(`Control: ${change}. The same run ${passes ? 'passes' : 'fails too'}.`, terminal.width));
  return passes ? EXIT.pass : EXIT.violation;
}

function copy(terminal: Terminal, entry: Entry | undefined, workingDirectory: string): ExitStatus {
  if (entry === undefined || !isDefect(entry))
    throw new UsageError('--copy needs the name of a bug, such as kafkajs; the outage scenarios cannot be copied');
  const directory = quoted(path.relative(workingDirectory, copyDefect(entry, workingDirectory)));
  // npx can run barksim without installing it, but the scenario imports it.
  const hasBarksim = findUpwards(workingDirectory, ['node_modules/barksim']) !== undefined;
  const commands = [
    ...(hasBarksim ? [] : ['npm install -D path/to/barksim.tgz  # from `npm run pack` in a clone of barksim']),
    `npm install --prefix ${directory}`,
    `${terminal.commandName} gallery ${entry.id}`,
  ];
  print(terminal, `The scenario is in ${directory}. Install its packages and run it:\n\n  ${commands.join('\n  ')}\n`);
  print(terminal, 'In that directory, `barksim debug failure.json` steps through the run.');
  return EXIT.pass;
}

async function runAll(
  terminal: Terminal,
  entries: readonly Entry[],
  run: (exhibit: Exhibit) => ExhibitResult | Promise<ExhibitResult>,
  isJson: boolean,
): Promise<ExitStatus> {
  const missing: Entry[] = entries.filter((entry) => isDefect(entry) && !isInstalled(entry));
  // In barksim's own repository, CI must not pass with an entry skipped.
  if (missing.length === entries.length || (missing.length > 0 && isInRepository())) {
    const { id } = missing[0]!;
    throw new UsageError(
      `the package versions that ${id} needs are not installed: run \`barksim gallery ${id} --copy\``,
    );
  }
  const results: (ExhibitResult & { readonly id: string })[] = [];
  for (const entry of entries.filter((each) => !missing.includes(each))) {
    const exhibit = isDefect(entry) ? await exhibitOfDefect(entry) : exhibitOfIncident(entry);
    const { isGood, text } = await callFromEventLoop(() => run(exhibit));
    results.push({ id: entry.id, isGood, text });
    if (!isJson) print(terminal, `${isGood ? 'ok    ' : terminal.style.bad('failed')}  ${entry.id}: ${text}`);
  }
  const failed = results.filter(({ isGood }) => !isGood).length;
  if (isJson) printJson(terminal, { entries: results, notInstalled: missing.map(({ id }) => id) });
  else print(terminal, `\n${results.length - failed} ok, ${failed} failed`);
  if (missing.length > 0 && !isJson)
    print(terminal, `Not run: ${counted(missing.length, 'bug')} whose packages are not installed. See --copy.`);
  return failed > 0 ? EXIT.violation : EXIT.pass;
}
