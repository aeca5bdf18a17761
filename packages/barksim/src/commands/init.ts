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
    data: { type: 'string', describe: "What creates your tables: a command, SQL files, 'copy URL' or none" },
    yes: { type: 'boolean', describe: 'Run the scripts and save the copy that init shows' },
    devcontainer: { type: 'boolean', describe: 'Write only a dev container file, with PostgreSQL and Redis' },
  },
  examples: [
    ["barksim init --yes --data 'npm run migrate'", 'Run your migrations without a question'],
    ['barksim init --cluster ./kv', 'Test a replicated store in any language'],
    ['barksim init --devcontainer', 'Prepare for real servers on macOS or Windows'],
  ],
  async execute({ project, terminal }, { cluster, data, devcontainer, example, yes }) {
    if ([cluster !== undefined, data !== undefined, devcontainer, example].filter(Boolean).length > 1)
      throw new UsageError('expected only one of --cluster, --data, --devcontainer and --example');
    const options = { cluster, data, wantsContainer: devcontainer, wantsExample: example, isYes: yes };
    return EXIT[await init(project, forOnboarding(terminal), options)];
  },
});
