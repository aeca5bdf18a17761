import { baseDirectoryOf } from '@barksim/processes';
import type { NodeProcess } from '@barksim/services';
import { checkArguments, rememberCaller } from '@barksim/sim-core';

/** The place in the user's code that defines a server. */
export interface Caller {
  /** The base folder for relative paths. */
  readonly base: string;
  readonly locate: () => string | undefined;
}

/** Runs the body of a public function such as `redisServer`, and adds the caller's location to any ContractError. */
export function defineServer(callee: Function, define: (caller: Caller) => NodeProcess): NodeProcess {
  const caller = { base: baseDirectoryOf(callee), locate: rememberCaller(callee) };
  return checkArguments(caller.locate, () => define(caller));
}
