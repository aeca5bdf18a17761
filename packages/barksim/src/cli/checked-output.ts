/** Detects failed writes to standard output, such as a full disk or a closed pipe. */
import { describeFileError } from '@barksim/fuzzer';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { printError, type Terminal } from '../output/terminal.ts';

/** Runs a command and returns its exit status, or `EXIT.harness` if some of its output could not be written. */
export async function withCheckedOutput(terminal: Terminal, command: () => Promise<ExitStatus>): Promise<ExitStatus> {
  const { output, errors } = terminal;
  let problem: Error | undefined;
  output.on('error', (error: Error) => (problem ??= error));
  // Ignore failures on standard error, which only carries progress and notes.
  errors.on('error', () => {});
  const status = await command();
  await new Promise<void>((resolve) => output.write('', () => resolve()));
  if (problem === undefined || status === EXIT.usage || status === EXIT.interrupted) return status;
  // A reader such as `head` closes standard output when it has read enough.
  if ((problem as NodeJS.ErrnoException).code !== 'EPIPE') {
    const reason = describeFileError(problem);
    printError(
      terminal,
      `barksim: standard output is incomplete: ${reason}; the exit status would have been ${status}`,
    );
  }
  return EXIT.harness;
}
