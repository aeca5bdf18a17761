/** `barksim init`: writes the first scenario of a project. The package `onboarding` does the work. */
import { init } from '@barksim/onboarding';
import { UsageError } from '@barksim/project';
import { defineCommand, type Command } from '../cli/command.ts';
import { forOnboarding } from '../cli/onboarding-terminal.ts';
import { EXIT } from '../exit-status.ts';

export const initCommand: Command = defineCommand({
  options: {
    example: { type: 'boolean', describe: 'Write a small example, instead of a scenario for your service' },
    cluster: { type: 'string', describe: 'Write a scenario for a cluster of this Linux program' },
    yes: { type: 'boolean', describe: 'Run the scripts that init shows, without asking' },
    devcontainer: { type: 'boolean', describe: 'Write only a dev container file, with PostgreSQL and Redis' },
  },
  examples: [
    ['barksim init --yes', 'Run your migrations without a question, as in CI'],
    ['barksim init --cluster ./kv', 'Test a replicated store in any language'],
    ['barksim init --devcontainer', 'Prepare for real servers on macOS or Windows'],
  ],
  async execute({ project, terminal }, { cluster, devcontainer, example, yes }) {
    if ([cluster !== undefined, devcontainer, example].filter(Boolean).length > 1)
      throw new UsageError('expected only one of --cluster, --devcontainer and --example');
    const options = { cluster, wantsContainer: devcontainer, wantsExample: example, isYes: yes };
    return EXIT[await init(project, forOnboarding(terminal), options)];
  },
});
