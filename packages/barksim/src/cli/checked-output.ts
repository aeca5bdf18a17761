/** Detects that standard output is full or closed. */
import { describeFileError } from '@barksim/fuzzer';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { printError, type Terminal } from '../output/terminal.ts';

/** Runs a command and returns its exit status, or `EXIT.harness` if some of its output could not be written. */
export async function withCheckedOutput(terminal: Terminal, command: () => Promise<ExitStatus>): Promise<ExitStatus> {
  const { output, errors } = terminal;
  let problem: Error | undefined;
  output.on('error', (error: Error) => (problem ??= error));
  // Standard error has only progress and notes, so the results are complete without it.
  errors.on('error', () => {});
  const status = await command();
  await new Promise<void>((resolve) => output.write('', () => resolve()));
  if (problem === undefined || status === EXIT.usage || status === EXIT.interrupted) return status;
  // A reader such as `head` closes standard output when it has read enough.
  if ((problem as NodeJS.ErrnoException).code !== 'EPIPE') {
    printError(
      terminal,
      `barksim: standard output is incomplete: ${describeFileError(problem)}; the exit status would have been ${status}`,
    );
  }
  return EXIT.harness;
}
