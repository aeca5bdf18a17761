/** `barksim record`: saves the requests a service receives while a command runs. `onboarding` does the work. */
import { record } from '@barksim/onboarding';
import { asHarnessError, HarnessError, InterruptedError, UsageError } from '@barksim/project';
import { defineCommand, type Command } from '../cli/command.ts';
import { forOnboarding } from '../cli/onboarding-terminal.ts';
import { EXIT } from '../exit-status.ts';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'];

export const recordCommand: Command = defineCommand({
  positionals: {
    command: { type: 'string', array: true, describe: 'The command to run. Put -- before it if it has options' },
  },
  options: {
    scenario: {
      type: 'string',
      describe: "Run the command with this scenario's settings and servers",
      defaultDescription: 'service',
    },
  },
  examples: [
    ['$0 record -- npm start', 'Record while you use the service by hand or from Postman. Stop with Ctrl-C'],
    ['$0 record -- npm test', 'Record the requests that your API tests send'],
  ],
  async execute({ project, terminal }, args) {
    // yargs appends the arguments after `--` to `_`. Yarn 1 strips the `--`, so accept both forms.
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

/**
 * Like `untilInterrupted`, but survives any number of signals. Ctrl-C is the normal way to stop recording, and npx
 * delivers it a second time.
 */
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
