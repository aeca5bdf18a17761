/** `barksim view <file>`: writes a page that shows a failure, and can change it. */
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { writeFailurePage } from '../output/failure-page.ts';
import { describeFileError } from '../output/out-directory.ts';
import { print, printHarnessError } from '../output/terminal.ts';
import { UsageError } from '../usage-error.ts';
import { argument, flagOption, type Command, type CommandContext, type TypedOptions } from './command.ts';
import { readFailure } from './replay.ts';
import { SCENARIO_OPTION } from './shared-options.ts';

export const viewCommand: Command = {
  positional: ['file', 'A failure file'],
  options: { open: { type: 'boolean', describe: 'Open the page in the browser' }, ...SCENARIO_OPTION },
  examples: [['$0 view sim/failures/FILE.json --open', 'Write sim/failures/FILE.html, and open it']],
  execute: view,
};

const SMALL_ENDING = '.small.json';

async function view({ catalog, terminal }: CommandContext, typed: TypedOptions): Promise<ExitStatus> {
  const file = argument(typed, 'file');
  const { scenario, catalogUrl } = await readFailure(catalog, file);
  const files: [string, ...string[]] = [file];
  const other = otherFile(file);
  if (fs.existsSync(other)) {
    await readFailure(catalog, other);
    if (other.endsWith(SMALL_ENDING)) files.unshift(other);
    else files.push(other);
  }
  let page: string;
  try {
    page = await writeFailurePage(terminal, { scenario, catalogUrl }, files);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall !== undefined)
      throw new UsageError(`cannot write a page beside ${file}: ${describeFileError(error)}`);
    printHarnessError(terminal, `cannot show ${file}`, error);
    return EXIT.harness;
  }
  print(terminal, page);
  if (flagOption(typed, 'open')) openInBrowser(page);
  return EXIT.pass;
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
