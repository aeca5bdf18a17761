/** Starts a machine's programs: first the sidecars, then the main program. */
import { SECOND } from '@barksim/sim-core';
import type { GuestOptions } from '../guest/guest-options.ts';
import type { Life } from '../guest/life.ts';
import type { Machine } from './machine.ts';
import { waitForServers } from './wait-for-servers.ts';

/** The minimum and maximum delay before a failed sidecar is restarted. */
const RESTART_MICROS = [SECOND, 2 * SECOND] as const;

export function startPrograms(machine: Machine): void {
  const { main } = machine;
  const sidecars = (main.guest.options.sidecars ?? []).map((options) => addSidecar(machine, options));
  for (const life of [...sidecars, main]) life.guest.handleEvent(() => start(life));
}

function addSidecar(machine: Machine, options: GuestOptions): Life {
  const life = machine.add(options);
  life.guest.onEnd.push(() => {
    life.guest.listener.onEnd?.();
    if (life.guest.exitCode === 0) return;
    const next = addSidecar(machine, options);
    machine.tasks.wake(next.guest, () => start(next), RESTART_MICROS);
  });
  return life;
}

function start(life: Life): void {
  const { guest, tcp } = life;
  const { waitFor, watchesTopLevelCalls = false } = guest.options;
  const isFirstLife = guest.clock.eventMicros === 0;
  const watchCalls = (): void => {
    if (watchesTopLevelCalls) guest.topLevelCalls.start();
  };
  guest.enter(() =>
    waitForServers(guest, tcp, isFirstLife ? waitFor : [], () => guest.machine.runProgram(life, watchCalls)),
  );
}
