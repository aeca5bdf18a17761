/**
 * Lets every thread and child process load a scenario from the same environment variables. They inherit the variables
 * as the scenario has left them, so loading it there would make its changes twice, or miss a variable that it deletes.
 */
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';

type Changes = Readonly<Record<string, { readonly before: string | undefined; readonly after: string | undefined }>>;

/** New threads get a copy of the environment data. */
const KEY = 'barksim:changed-variables';

function readChanges(): Changes {
  return (getEnvironmentData(KEY) ?? {}) as Changes;
}

/** Calls `load`, and remembers how it has changed `process.env`. */
export async function trackVariables<Result>(load: () => Promise<Result>): Promise<Result> {
  const original = restoreVariables({ ...process.env });
  try {
    return await load();
  } finally {
    const end = { ...process.env };
    const changed = Object.keys({ ...original, ...end }).filter((name) => original[name] !== end[name]);
    const changes = changed.map((name) => [name, { before: original[name], after: end[name] }]);
    setEnvironmentData(KEY, Object.fromEntries(changes));
  }
}

/** Undoes the tracked changes in `env`, except in variables that have changed again since. Returns `env`. */
export function restoreVariables(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  for (const [name, { before, after }] of Object.entries(readChanges())) {
    if (env[name] !== after) continue;
    if (before === undefined) delete env[name];
    else env[name] = before;
  }
  return env;
}

export function forgetVariables(): void {
  setEnvironmentData(KEY, {});
}
