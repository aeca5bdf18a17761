/** `barksim view`: exports a run as an interactive page, or a failure as a diagram or trace. */
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import type { InferredOptionTypes } from 'yargs';
import { EXPORT_FORMATS, exportFailure, MAX_EXPORTED_EVENTS, type ExportOptions } from '@barksim/debugger';
import { makeDirectory, SHRUNK_ENDING, shrunkFileOf, writeAtomically } from '@barksim/fuzzer';
import { asHarnessError, UsageError } from '@barksim/project';
import {
  failureOf,
  originOf,
  replayOptions,
  runSeed,
  safeFileName,
  type Failure,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { defineCommand, refuseOptions, type CommandContext } from '../cli/command.ts';
import { isFailureFile, readFailure } from '../cli/failure-file.ts';
import { runLimited } from '../cli/limited-run.ts';
import { openScenario, SCENARIO_OPTIONS, withScenarioOptions } from '../cli/named-scenario.ts';
import { pageFileOf, renderFailurePage, renderSeedPage } from '../cli/page/failure-page.ts';
import { JSON_OPTION, refuseSeedOptions, SEED_OPTIONS, SEED_TIME_OPTION, seedOptions } from '../cli/shared-options.ts';
import { EXIT } from '../exit-status.ts';
import { asOutputFile, asPath, parseValue } from '../input/option-values.ts';
import { accessOrRefuse, checkWritable } from '../output/out-directory.ts';
import { withRunProgress } from '../output/progress.ts';
import { print, printJson, type Terminal } from '../output/terminal.ts';
import type { Catalog } from '../project/catalog.ts';

const OPTIONS = {
  ...SEED_OPTIONS,
  format: {
    choices: ['html', ...EXPORT_FORMATS],
    default: 'html',
    describe: 'What to write: an interactive page, a diagram, or a trace for other tools',
  },
  all: { type: 'boolean', describe: 'Export all events, not just those that explain the violation (not for html)' },
  open: { type: 'boolean', describe: 'Open the result in your browser' },
  'seed-time': SEED_TIME_OPTION,
  out: {
    coerce: asPath,
    describe: 'File to write',
    defaultDescription: 'next to the failure files for html, otherwise standard output',
  },
  json: JSON_OPTION,
  ...SCENARIO_OPTIONS,
} as const;

type ViewArguments = InferredOptionTypes<typeof OPTIONS>;

/** The run to export, which comes from a failure file or from a scenario and seed. */
interface Target {
  /** The target's name in error messages. */
  readonly name: string;
  /** The default path for the page, used if there is no `--out`. */
  readonly page: string;
  readonly terminal: Terminal;
  renderPage(): Promise<string>;
  export(options: ExportOptions): Promise<string>;
}

export const viewCommand = defineCommand({
  positionals: {
    target: {
      type: 'string',
      array: true,
      demandOption: true,
      describe: 'A failure file, a scenario, or Node.js programs to run, such as server.ts client.ts',
    },
  },
  options: OPTIONS,
  examples: [
    ['$0 view sim/failures/FILE.json --open', 'Write sim/failures/FILE.html and open it'],
    ['$0 view barkfs/tour --seed 1 --open', 'View any run, even one that passes'],
    ['$0 view FILE --format mermaid', 'Print a diagram to paste into a GitHub issue'],
    ['$0 view FILE --format svg --out failure.svg', 'Save the diagram as an image'],
    ['$0 view FILE --format perfetto --all --out run.json', 'Write the whole run for ui.perfetto.dev'],
  ],
  async execute(context, args) {
    const { target: words, format } = args;
    if (format === 'html') refuseOptions(args, ['all'], 'cannot be used with HTML output: add --format');
    else if (args.out === undefined)
      refuseOptions(args, ['open', 'json'], `needs a file: add --out to --format ${format}`);
    if (args.out !== undefined) parseValue('--out', args.out, asOutputFile(format));
    const isFile = words.length === 1 && isFailureFile(words[0]!);
    const target = await (isFile ? openFile(context, words[0]!, args) : openSeed(context, words, args));
    const { terminal } = target;
    if (args.out !== undefined) checkWritable('--out', args.out);
    const rendered =
      format === 'html'
        ? target.renderPage()
        : withRunProgress(terminal, 'exporting', () => target.export({ format, isComplete: args.all === true }));
    const text = await rendered.catch(asHarnessError(`cannot show ${target.name}`));
    const out = args.out ?? (format === 'html' ? target.page : undefined);
    if (out === undefined) {
      print(terminal, text.trimEnd());
      return EXIT.pass;
    }
    accessOrRefuse(`cannot write ${out}`, () => {
      makeDirectory(path.dirname(out));
      writeAtomically(out, text);
    });
    if (args.json === true) printJson(terminal, { file: out, format });
    else if (terminal.hasScreen && args.open !== true) print(terminal, `Wrote ${out}. To open it, add --open.`);
    else print(terminal, out);
    if (args.open === true) openInBrowser(out);
    return EXIT.pass;
  },
});

async function openFile(context: CommandContext, file: string, args: ViewArguments): Promise<Target> {
  refuseSeedOptions(args, 'a failure file', file);
  if (args.format === 'html') refuseOptions(args, ['seed-time'], 'cannot be used with HTML output: add --format');
  const { terminal, ...catalog } = await withScenarioOptions(context, args);
  const read = await readFailure(catalog, file, terminal);
  const { scenario, catalogUrl, failure: saved } = read;
  const { seed } = saved;
  const options = replayOptions(saved);
  return {
    name: file,
    page: pageFileOf(file),
    terminal,
    renderPage: async () => renderFailurePage(terminal, read, await filesOfPage(catalog, file)),
    export: (exported) =>
      runLimited({ scenario, seed, options, catalogUrl, limitMillis: args['seed-time'] }, () => {
        // The code may have changed since the failure was saved.
        const failure = failureOf(scenario, runSeed(scenario, seed, options));
        if (failure === undefined)
          throw new UsageError(`cannot show ${file}: its run now passes. To try similar runs, use \`replay\``);
        return exportWithinLimit(scenario, { ...failure, ...originOf(saved) }, exported);
      }),
  };
}

async function openSeed(context: CommandContext, words: readonly string[], args: ViewArguments): Promise<Target> {
  refuseOptions(args, ['scenario', 'programs'], `needs a failure file, but ${words[0]} is a scenario`);
  const found = await openScenario(context, words, args);
  const { scenario, catalogUrl, terminal } = found;
  const { seed = '0' } = args;
  const options = seedOptions(scenario, args);
  const name = `${scenario.name}, seed ${seed}`;
  const limited = { scenario, seed, options, catalogUrl, limitMillis: args['seed-time'] };
  const run = (): RunReport => runSeed(scenario, seed, options);
  const bug = options.bug === undefined ? '' : `.bug-${options.bug}`;
  return {
    name,
    // The `.run` suffix avoids overwriting the page that a campaign wrote for the same seed.
    page: path.join(
      found.failures,
      `${safeFileName(`${scenario.name.replaceAll('/', '-')}.seed-${seed}${bug}`)}.run.html`,
    ),
    terminal,
    async renderPage() {
      const report = await withRunProgress(terminal, 'running', () => runLimited(limited, run));
      return renderSeedPage(terminal, found, report, options);
    },
    export: (exported) =>
      runLimited(limited, () => {
        const failure = failureOf(scenario, run(), options);
        if (failure === undefined)
          throw new UsageError(
            `--format ${exported.format} needs a violation, but ${name} did not fail: omit --format for an HTML page`,
          );
        return exportWithinLimit(scenario, failure, exported);
      }),
  };
}

function exportWithinLimit(scenario: Scenario, failure: Failure, exported: ExportOptions): string {
  const { eventIndex } = failure.violation;
  if (exported.isComplete === true && eventIndex > MAX_EXPORTED_EVENTS)
    throw new UsageError(
      `cannot write all ${eventIndex} events, because the limit is ${MAX_EXPORTED_EVENTS}: ` +
        'omit --all, or run `barksim shrink` first',
    );
  return exportFailure(scenario, failure, exported);
}

/** Returns the shrunk file and the original, in that order, if both exist. Throws if one is invalid. */
async function filesOfPage(catalog: Catalog, file: string): Promise<[string, ...string[]]> {
  const isShrunk = file.endsWith(SHRUNK_ENDING);
  const other = isShrunk ? file.replace(SHRUNK_ENDING, '.json') : shrunkFileOf(file);
  if (!fs.existsSync(other)) return [file];
  await readFailure(catalog, other);
  return isShrunk ? [file, other] : [other, file];
}

const OPENERS: Readonly<Partial<Record<NodeJS.Platform, readonly string[]>>> = {
  darwin: ['open'],
  win32: ['cmd', '/c', 'start', ''],
};

function openInBrowser(page: string): void {
  const [command, ...args] = OPENERS[process.platform] ?? ['xdg-open'];
  const child = spawn(command as string, [...args, page], { stdio: 'ignore', detached: true });
  // Ignore errors, because the page's path is printed anyway.
  child.on('error', () => undefined);
  child.unref();
}
