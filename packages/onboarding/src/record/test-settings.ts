/** Lets `.env.test` hold for a command that runs tests. Loaders of such files never replace a variable that is set. */
import { expectServer } from '../init/find-servers.ts';
import { isDatabase, SERVER_KINDS } from '../init/server-kinds.ts';
import { readPackage } from '../repository/packages.ts';
import { commandsIn, type ScriptCommand } from '../repository/scripts.ts';
import { readTestSettings, type Variables } from '../repository/settings.ts';
import type { Surroundings } from './surroundings.ts';

const RUNS_TESTS = /\b(?:tests?|e2e|spec|jest|vitest|mocha|ava|tap|playwright|cypress)\b|^npm t$/;

/** Returns the variables of `.env.test` that differ from those of the scenario. Returns none unless the command runs tests. */
export function findTestSettings({ directory, settings }: Surroundings, command: readonly string[]): Variables {
  const owner = readPackage(directory);
  const line = command.join(' ');
  const isRunner = ({ words }: ScriptCommand): boolean => RUNS_TESTS.test(words[0]!) || words.includes('--test');
  if (!RUNS_TESTS.test(line) && !commandsIn(owner, line).some(isRunner)) return {};
  return Object.fromEntries(
    Object.entries(readTestSettings(directory)).filter(([name, value]) => value !== settings[name]),
  );
}

/** The servers of tests often have other ports. */
export function withTestSettings(surroundings: Surroundings, ofTests: Variables): Surroundings {
  const servers = surroundings.servers.map(({ setup, ports }) => {
    const kind = SERVER_KINDS.find(({ create }) => create.startsWith(setup.kind))!;
    const { port } = expectServer(kind, ofTests, isDatabase(kind) ? kind : undefined);
    return { setup, ports: Object.keys(ofTests).length === 0 ? ports : [...ports, port] };
  });
  return { ...surroundings, servers, settings: { ...surroundings.settings, ...ofTests } };
}
