/** `barksim dap`: lets an editor step through a run, with the Debug Adapter Protocol. */
import { Console } from 'node:console';
import { startDebugAdapter } from '@barksim/debugger';
import { EXIT, type ExitStatus } from '../exit-status.ts';
import { UsageError } from '../usage-error.ts';
import type { Command, CommandContext } from './command.ts';
import { findRuns } from './debug.ts';

export const dapCommand: Command = {
  options: {},
  examples: [['$0 dap', 'Editors start this command. It reads requests from standard input']],
  execute: dap,
};

/** Arguments of the launch request. They are the options of `barksim debug`. */
const LAUNCH_ARGUMENTS = ['seed', 'until', 'bug'] as const;

async function dap({ catalog, terminal }: CommandContext): Promise<ExitStatus> {
  const { input, output, errors } = terminal;
  // Scenarios may print, but standard output belongs to the protocol.
  globalThis.console = new Console(errors);
  await startDebugAdapter({
    input,
    output,
    async findTarget(given) {
      const { target, scenario } = given;
      if (typeof target !== 'string' || target === '')
        throw new UsageError('missing "target" in the launch configuration: expected a failure file or a scenario');
      const typed = Object.fromEntries(
        LAUNCH_ARGUMENTS.flatMap((name) => (given[name] === undefined ? [] : [[name, String(given[name])]])),
      );
      const [run] = await findRuns(
        { ...catalog, ...(typeof scenario === 'string' && { named: scenario }) },
        target,
        typed,
        true,
      );
      return run.target;
    },
  });
  return EXIT.pass;
}
