/** `barksim init`: writes the first scenario of a project. The package `onboarding` does the work. */
import { init, initContainer } from '@barksim/onboarding';
import { defineCommand, type Command } from '../cli/command.ts';
import { frontendOf } from '../cli/onboarding-frontend.ts';
import { EXIT } from '../errors/exit-status.ts';

export const initCommand: Command = defineCommand({
  options: {
    example: { type: 'boolean', describe: 'Write a small example, instead of a scenario for your service' },
    yes: { type: 'boolean', describe: 'Run the scripts that init shows, without asking' },
    devcontainer: { type: 'boolean', describe: 'Write only a dev container file, with PostgreSQL and Redis' },
  },
  examples: [
    ['barksim init --yes', 'Run your migrations without a question, as in CI'],
    ['barksim init --devcontainer', 'Prepare for real servers on macOS or Windows'],
  ],
  async execute({ terminal }, { devcontainer, example, yes }) {
    const frontend = frontendOf(terminal);
    if (devcontainer === true) return EXIT[await initContainer(frontend)];
    return EXIT[await init(frontend, { wantsExample: example === true, isYes: yes === true })];
  },
});
