/** Applies `.env.test` when recording tests, because loaders like dotenv won't override variables that barksim set. */
import { expectServer } from '../init/find-servers.ts';
import { isDatabase, SERVER_KINDS } from '../init/server-kinds.ts';
import { readPackage } from '../repository/packages.ts';
import { commandsIn, type ScriptCommand } from '../repository/scripts.ts';
import { readTestSettings, type Variables } from '../repository/settings.ts';
import type { CommandEnvironment } from './environment.ts';

const RUNS_TESTS = /\b(?:tests?|e2e|spec|jest|vitest|mocha|ava|tap|playwright|cypress)\b|^npm t$/;

/** If the command runs tests, returns the `.env.test` variables that differ from the scenario's. */
export function findTestSettings({ directory, settings }: CommandEnvironment, command: readonly string[]): Variables {
  const owner = readPackage(directory);
  const line = command.join(' ');
  const isRunner = ({ words }: ScriptCommand): boolean => RUNS_TESTS.test(words[0]!) || words.includes('--test');
  if (!RUNS_TESTS.test(line) && !commandsIn(owner, line).some(isRunner)) return {};
  return Object.fromEntries(
    Object.entries(readTestSettings(directory)).filter(([name, value]) => value !== settings[name]),
  );
}

/** Adds the test variables and exposes the servers on the ports they specify, since tests often use different ones. */
export function withTestSettings(environment: CommandEnvironment, testEnv: Variables): CommandEnvironment {
  const servers = environment.servers.map(({ setup, ports }) => {
    const kind = SERVER_KINDS.find(({ create }) => create.startsWith(setup.kind))!;
    const { port } = expectServer(kind, testEnv, isDatabase(kind) ? kind : undefined);
    return { setup, ports: Object.keys(testEnv).length === 0 ? ports : [...ports, port] };
  });
  return { ...environment, servers, settings: { ...environment.settings, ...testEnv } };
}
