import { vi } from 'vitest';
import * as servers from '../../src/relay/real-server.ts';

/** Returns the setup and the protocol that a function such as `redisServer` gives its nodes. */
export function recipeOf(define: () => unknown): Required<servers.Recipe> {
  const spy = vi.spyOn(servers, 'realServer');
  try {
    define();
    return spy.mock.lastCall![0] as Required<servers.Recipe>;
  } finally {
    spy.mockRestore();
  }
}
