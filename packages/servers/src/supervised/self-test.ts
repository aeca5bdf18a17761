/** Tests that a server is deterministic under the supervisor, since builds differ in how they read time and entropy. */
import { ScenarioError, SECOND } from '@barksim/sim-core';
import type { Image } from './image.ts';
import type { Launch } from './launch.ts';
import { StandaloneServer } from './standalone-server.ts';

/** How long the determinism test runs in virtual time. It takes far less wall-clock time. */
const DURATION_MICROS = 30 * SECOND;

/**
 * Sends `test` to two servers. It must make them return the time and random values, sleep for 20 seconds, and then
 * reply `awake`. Throws ScenarioError if the replies differ or the server doesn't follow the virtual clock.
 */
export function runSelfTest(launch: Launch, image: Image, test: string): void {
  const first = record(launch, image, test);
  const second = record(launch, image, test);
  if (first === second && first.includes('awake')) return;
  const { name, binary } = launch.installation;
  const problem = first === second ? 'does not follow the virtual clock' : 'replies differently in two identical runs';
  throw new ScenarioError(
    `${name} (${binary}) ${problem}, so barksim cannot use it. Install the build from your Linux distribution`,
  );
}

function record(launch: Launch, image: Image, test: string): string {
  const server = new StandaloneServer({ launch, image });
  const { link } = server;
  const log: unknown[] = [];
  try {
    link.send(link.connect({ onData: (bytes) => log.push(link.nowMicros, bytes) }), test);
    link.runUntil(() => false, DURATION_MICROS);
    return JSON.stringify(log);
  } finally {
    server.close();
  }
}
