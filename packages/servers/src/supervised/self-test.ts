/** Tests whether a program runs deterministically under the supervisor. Builds differ in where they get time and randomness. */
import { ScenarioError, SECOND } from '@barksim/sim-core';
import type { Image } from './image.ts';
import type { Launch } from './launch.ts';
import { StandaloneServer } from './standalone-server.ts';

/** Far longer than the test takes in wall-clock time. */
const DURATION_MICROS = 30 * SECOND;

/** The input of one connection. It asks for times and random values, waits for 20 s, and then gets the reply `awake`. */
export type SelfTest = string;

/** Throws ScenarioError unless two runs of the test get the same replies, on virtual time. */
export function runSelfTest(launch: Launch, image: Image, test: SelfTest): void {
  const [first, second] = [record(launch, image, test), record(launch, image, test)];
  if (first === second && first.includes('awake')) return;
  const { name, binary } = launch.installation;
  const problem = first === second ? 'does not follow the virtual clock' : 'replies differently in two equal runs';
  throw new ScenarioError(
    `${name} (${binary}) ${problem}, so barksim cannot use it: expected a build of a distribution`,
    undefined,
  );
}

function record(launch: Launch, image: Image, test: SelfTest): string {
  const server = new StandaloneServer(launch, image);
  const { link } = server;
  const log: unknown[] = [];
  try {
    link.send(link.connect({ onData: (bytes) => log.push(link.nowMicros, bytes), onClose() {} }), test);
    link.runUntil(() => false, DURATION_MICROS);
    return JSON.stringify(log);
  } finally {
    server.close();
  }
}
