/** Tests whether a program runs deterministically under lockstep. Builds differ in where they get time and randomness. */
import { SECOND } from '@barksim/sim-core';
import { DEFAULT_START_MILLIS } from '@barksim/processes';
import type { Image } from './image.ts';
import { ScheduledServer, type Launch } from './scheduled-server.ts';
import { ServerError } from './server-error.ts';
import { ServerLink } from './server-link.ts';

/** Far longer than the test takes in wall-clock time. */
const DURATION_MICROS = 30 * SECOND;
const MAX_TICKS = 1_000;

/** The input of one connection. It asks for times and random values, waits for 20 s, and then gets the reply `awake`. */
export type SelfTest = string;

/** Throws ServerError unless two runs of the test get the same replies, on virtual time. */
export function runSelfTest(launch: Launch, image: Image, test: SelfTest): void {
  const [first, second] = [record(launch, image, test), record(launch, image, test)];
  if (first === second && first.includes('awake')) return;
  const { name, binary } = launch.installation;
  const problem = first === second ? 'does not follow the virtual clock' : 'replies differently in two equal runs';
  throw new ServerError(`${name} (${binary}) ${problem}, so barksim cannot use it: expected a build of a distribution`);
}

function record(launch: Launch, image: Image, test: SelfTest): string {
  const server = new ScheduledServer(launch, image);
  const log: unknown[] = [];
  let now = 0;
  const link = new ServerLink(
    (request) => server.exchange(request),
    () => ({ monotonicMicros: now, wallMicros: DEFAULT_START_MILLIS * 1_000 + now, syncMicros: 0 }),
  );
  try {
    link.boot(0);
    link.send(link.connect({ onData: (bytes) => log.push(now, bytes), onClose() {} }), test);
    for (let ticks = 0; ticks < MAX_TICKS && (link.wakeMicros ?? Infinity) < DURATION_MICROS; ticks += 1) {
      log.push((now = link.wakeMicros!));
      link.tick();
    }
    return JSON.stringify(log);
  } finally {
    server.close();
  }
}
