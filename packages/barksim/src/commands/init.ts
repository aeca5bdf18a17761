/** `barksim init`: writes the first scenario of a project. The package `onboarding` does the work. */
import { init, initCluster, initContainer } from '@barksim/onboarding';
import { defineCommand, type Command } from '../cli/command.ts';
import { frontendOf } from '../cli/onboarding-frontend.ts';
import { EXIT } from '../errors/exit-status.ts';
import { UsageError } from '../errors/usage-error.ts';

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
  async execute({ terminal }, { cluster, devcontainer, example, yes }) {
    if ([cluster !== undefined, devcontainer, example].filter(Boolean).length > 1)
      throw new UsageError('expected only one of --cluster, --devcontainer and --example');
    const frontend = frontendOf(terminal);
    if (cluster !== undefined) return EXIT[await initCluster(frontend, cluster)];
    if (devcontainer === true) return EXIT[await initContainer(frontend)];
    return EXIT[await init(frontend, { wantsExample: example === true, isYes: yes === true })];
  },
});
