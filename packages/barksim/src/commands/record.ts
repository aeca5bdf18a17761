/** `barksim record`: saves the requests that a service gets while a command runs. The package `onboarding` does the work. */
import { record } from '@barksim/onboarding';
import { asHarnessError, HarnessError, InterruptedError, UsageError } from '@barksim/project';
import { defineCommand, type Command } from '../cli/command.ts';
import { forOnboarding } from '../cli/onboarding-terminal.ts';
import { EXIT } from '../exit-status.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];

export const recordCommand: Command = defineCommand({
  positionals: {
    command: { type: 'string', array: true, describe: 'The command. Put -- before it if it has options' },
  },
  options: {
    scenario: {
      type: 'string',
      describe: 'Name of the scenario whose settings and servers the command gets',
      defaultDescription: 'service',
    },
  },
  examples: [
    ['$0 record -- npm start', 'Record while you or Postman use the service, until Ctrl-C'],
    ['$0 record -- npm test', 'Record the requests of your API tests'],
  ],
  async execute({ project, terminal }, args) {
    // yargs appends the words after `--` to the name of this command. Yarn 1 drops that separator.
    const command = [...(args.command ?? []), ...(args as unknown as { _: string[] })._.slice(1)];
    if (command.length === 0) throw new UsageError('missing command; usage: `barksim record -- npm start`');
    const scenario = args.scenario ?? 'service';
    const outcome = await withSignals((watchInterruption) =>
      record(project, forOnboarding(terminal), { scenario, command, watchInterruption }),
    ).catch((error: unknown) => {
      if (error instanceof HarnessError) throw error;
      return asHarnessError('cannot record')(error);
    });
    return EXIT[outcome];
  },
});

/** Unlike `untilInterrupted`, this outlasts any number of signals. Ctrl-C is a normal end here, and npx repeats it. */
async function withSignals<Result>(work: (watch: () => AbortSignal) => Promise<Result>): Promise<Result> {
  const interruption = new AbortController();
  const abort = (): void => interruption.abort(new InterruptedError());
  try {
    return await work(() => {
      for (const signal of SIGNALS) process.on(signal, abort);
      return interruption.signal;
    });
  } finally {
    for (const signal of SIGNALS) process.off(signal, abort);
  }
}
