/** `barksim up <processes..>`: runs program files together, without a scenario. */
import { nameOfUpScenario } from '../config/up-scenario.ts';
import type { ExitStatus } from '../exit-status.ts';
import {
  listOption,
  textOption,
  valueOption,
  type Command,
  type CommandContext,
  type TypedOptions,
} from './command.ts';
import { fuzzCommand } from './fuzz.ts';
import { withNamedScenario } from './named-scenario.ts';
import { runCommand } from './run.ts';

const DEFAULT_SEEDS = '100';

const { until: _until, bug: _bug, liveness: _liveness, shard: _shard, ...fuzzOptions } = fuzzCommand.options;

export const upCommand: Command = {
  positional: ['processes', 'Host names and a program file, such as n1,n2,n3=src/server.ts'],
  options: {
    faults: valueOption('Kinds of faults, such as crash,partition, or none. `barksim list --faults` explains them', {
      defaultDescription: 'crashes, pauses and bad networks',
    }),
    env: valueOption('Environment variable of all processes, such as PEERS=n1,n2,n3. Can be repeated'),
    until: valueOption('Virtual time of each run, such as 30s', { defaultDescription: '10s' }),
    disable: valueOption('Turn off a built-in rule, such as process/answers. Can be repeated'),
    seed: valueOption('Run only this seed, and print what the processes print'),
    ...fuzzOptions,
    seeds: valueOption('Number of seeds, starting at 0, or a range such as 100..199', { default: DEFAULT_SEEDS }),
  },
  examples: [
    ['$0 up src/server.ts test/client.ts', 'Run two programs. Their host names are server and client'],
    ['$0 up n1,n2,n3=src/server.ts --env PEERS=n1,n2,n3 --faults crash', 'Run a program on three hosts'],
  ],
  execute: up,
};

async function up(context: CommandContext, typed: TypedOptions): Promise<ExitStatus> {
  const { until: _until, ...others } = typed;
  const described = ['env', 'faults', 'until', 'disable'].flatMap((name) =>
    listOption(typed, name).map((value) => `--${name}=${value}`),
  );
  const options = { ...others, scenario: nameOfUpScenario([...listOption(typed, 'processes'), ...described]) };
  const named = await withNamedScenario(context, options.scenario);
  if (textOption(typed, 'seed') === undefined) return fuzzCommand.execute(named, options);
  return runCommand.execute(named, { ...options, notes: true });
}
