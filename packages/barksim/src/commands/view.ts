/** `barksim view <file>`: writes a failure as a page that can change it, as a diagram, or for other tools. */
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import { EXPORT_FORMATS, exportFailure, MAX_EXPORTED_EVENTS, type ExportOptions } from '@barksim/debugger';
import { writeAtomically } from '@barksim/fuzzer';
import { failureOf, originOf, replayOptions, runSeed } from '@barksim/sim-core';
import type { Catalog } from '../catalog.ts';
import { EXIT } from '../exit-status.ts';
import { asHarnessError } from '../harness-error.ts';
import { readFailure, type FailureWithScenario } from '../input/failure-file.ts';
import { asPath } from '../input/option-values.ts';
import { pageFileOf, renderFailurePage } from '../output/failure-page.ts';
import { checkWritable, describeFileError } from '../output/out-directory.ts';
import { withRunProgress } from '../output/progress.ts';
import { print, printJson } from '../output/terminal.ts';
import { UsageError } from '../usage-error.ts';
import { defineCommand, refuseOptions } from './command.ts';
import { runLimited } from './limited-run.ts';
import { SCENARIO_OPTIONS, withScenarioOptions } from './named-scenario.ts';
import { FILE_ARGUMENT, JSON_OPTION, SEED_TIME_OPTION } from './shared-options.ts';

const SMALL_ENDING = '.small.json';

export const viewCommand = defineCommand({
  positionals: FILE_ARGUMENT,
  options: {
    format: {
      choices: ['html', ...EXPORT_FORMATS],
      default: 'html',
      describe: 'A page that can change the run, a diagram, or a trace for other tools',
    },
    all: { type: 'boolean', describe: 'Write all events up to the violation, not only the story. Not for html' },
    open: { type: 'boolean', describe: 'Open the written file in the browser' },
    'seed-time': SEED_TIME_OPTION,
    out: { coerce: asPath, describe: 'File to write', defaultDescription: 'FILE.html; other formats are printed' },
    json: JSON_OPTION,
    ...SCENARIO_OPTIONS,
  },
  examples: [
    ['$0 view sim/failures/FILE.json --open', 'Write sim/failures/FILE.html, and open it'],
    ['$0 view FILE --format mermaid', 'Print a diagram for an issue on GitHub'],
    ['$0 view FILE --format svg --out failure.svg', 'Draw a picture'],
    ['$0 view FILE --format perfetto --all --out run.json', 'Write the whole run for ui.perfetto.dev'],
  ],
  async execute(context, args) {
    const { catalog, terminal } = await withScenarioOptions(context, args);
    const { file, format } = args;
    const out = args.out ?? (format === 'html' ? pageFileOf(file) : undefined);
    if (format === 'html') refuseOptions(args, ['all', 'seed-time'], 'cannot be used with a page: add --format');
    if (format === 'html' && /\.(svg|mmd|jsonl?)$/.test(args.out ?? ''))
      throw new UsageError(`--out ${args.out} would get an HTML page: expected a name with .html, or --format`);
    if (out === undefined) refuseOptions(args, ['open', 'json'], `needs a file: add --out to --format ${format}`);
    const read = await readFailure(catalog, file, terminal);
    if (args.out !== undefined) checkWritable('--out', args.out);
    const rendered =
      format === 'html'
        ? renderFailurePage(terminal, read, await filesOfPage(catalog, file))
        : withRunProgress(terminal, 'exporting', () =>
            exportRun(read, file, { format, isComplete: args.all === true }, args['seed-time']),
          );
    const text = await rendered.catch(asHarnessError(`cannot show ${file}`));
    if (out === undefined) {
      print(terminal, text.trimEnd());
      return EXIT.pass;
    }
    try {
      writeAtomically(out, text);
    } catch (error) {
      throw new UsageError(`cannot write ${out}: ${describeFileError(error)}`);
    }
    if (args.json === true) printJson(terminal, { file: out, format });
    else print(terminal, out);
    if (args.open === true) openInBrowser(out);
    return EXIT.pass;
  },
});

function exportRun(
  { scenario, catalogUrl, failure: recorded }: FailureWithScenario,
  file: string,
  exported: ExportOptions,
  limitMillis: number | undefined,
): Promise<string> {
  const { seed } = recorded;
  const options = replayOptions(recorded);
  return runLimited({ scenario, seed, options, catalogUrl, limitMillis }, () => {
    // The code may have changed since the failure was saved.
    const failure = failureOf(scenario, runSeed(scenario, seed, options));
    if (failure === undefined)
      throw new UsageError(`cannot show ${file}: ${recorded.violation.property} does not fail any more`);
    const { eventIndex } = failure.violation;
    if (exported.isComplete === true && eventIndex > MAX_EXPORTED_EVENTS)
      throw new UsageError(
        `cannot write all ${eventIndex} events: expected at most ${MAX_EXPORTED_EVENTS}; omit --all, or run \`barksim shrink\` first`,
      );
    return exportFailure(scenario, { ...failure, ...originOf(recorded) }, exported);
  });
}

/** A page shows the shrunk run first, and then the run as found. Throws UsageError if the other file is invalid. */
async function filesOfPage(catalog: Catalog, file: string): Promise<[string, ...string[]]> {
  const other = otherFile(file);
  if (!fs.existsSync(other)) return [file];
  await readFailure(catalog, other);
  return other.endsWith(SMALL_ENDING) ? [other, file] : [file, other];
}

/** The shrinker writes `FILE.small.json` beside `FILE.json`. */
function otherFile(file: string): string {
  return file.endsWith(SMALL_ENDING) ? file.replace(SMALL_ENDING, '.json') : file.replace(/(\.json)?$/, SMALL_ENDING);
}

const OPENERS: Readonly<Partial<Record<NodeJS.Platform, readonly string[]>>> = {
  darwin: ['open'],
  win32: ['cmd', '/c', 'start', ''],
};

function openInBrowser(page: string): void {
  const [command, ...args] = OPENERS[process.platform] ?? ['xdg-open'];
  const child = spawn(command as string, [...args, page], { stdio: 'ignore', detached: true });
  // The path of the page is printed in any case.
  child.on('error', () => undefined);
  child.unref();
}
