/** `barksim init`: creates a project's first scenario. The `onboarding` package does the work. */
import { init } from '@barksim/onboarding';
import { UsageError } from '@barksim/project';
import { defineCommand, type Command } from '../cli/command.ts';
import { forOnboarding } from '../cli/onboarding-terminal.ts';
import { EXIT } from '../exit-status.ts';

export const initCommand: Command = defineCommand({
  options: {
    example: { type: 'boolean', describe: 'Create a small example instead of a scenario for your service' },
    cluster: { type: 'string', describe: 'Create a scenario for a cluster running this Linux program' },
    data: { type: 'string', describe: "How to create your tables: a command, SQL files, 'copy URL' or none" },
    yes: { type: 'boolean', describe: "Don't ask before running scripts or saving a database copy" },
    devcontainer: { type: 'boolean', describe: 'Only create a dev container config with PostgreSQL and Redis' },
  },
  examples: [
    ["barksim init --yes --data 'npm run migrate'", 'Run your migrations without being asked to confirm'],
    ['barksim init --cluster ./kv', 'Test a replicated store written in any language'],
    ['barksim init --devcontainer', 'Set up a container so that real servers can run on macOS or Windows'],
  ],
  async execute({ project, terminal }, { cluster, data, devcontainer, example, yes }) {
    if ([cluster !== undefined, data !== undefined, devcontainer, example].filter(Boolean).length > 1)
      throw new UsageError('expected only one of --cluster, --data, --devcontainer and --example');
    const options = { cluster, data, wantsContainer: devcontainer, wantsExample: example, isYes: yes };
    return EXIT[await init(project, forOnboarding(terminal), options)];
  },
});
