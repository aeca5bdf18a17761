/** Starts a machine's programs: first the sidecars, then the main program. */
import { MILLISECOND, SECOND } from '@barksim/sim-core';
import type { GuestOptions } from '../guest/guest-options.ts';
import type { Guest } from '../guest/guest.ts';
import type { Machine } from './machine.ts';
import { waitForServers } from './wait-for-servers.ts';

/** The minimum and maximum delay before a failed sidecar is restarted. */
const RESTART_MICROS = [SECOND, 2 * SECOND] as const;

export function startPrograms(machine: Machine): void {
  const { main } = machine;
  const sidecars = (main.options.sidecars ?? []).map((options) => addSidecar(machine, options));
  for (const guest of [...sidecars, main]) guest.handleEvent(() => start(guest));
}

function addSidecar(machine: Machine, options: GuestOptions): Guest {
  const guest = machine.add(options);
  guest.onEnd.push(() => {
    guest.listener.onEnd?.();
    if (guest.exitCode === 0) return;
    const next = addSidecar(machine, options);
    machine.tasks.wake(next, () => start(next), RESTART_MICROS);
  });
  return guest;
}

function start(guest: Guest): void {
  const { waitFor, startDelayMicros = 0, watchesTopLevelCalls = false } = guest.options;
  const isFirstLife = guest.clock.eventMicros === 0;
  const watchCalls = (): void => {
    if (watchesTopLevelCalls) guest.topLevelCalls.start();
  };
  const run = (): void =>
    waitForServers(guest, isFirstLife ? waitFor : [], () => guest.machine.runProgram(guest, watchCalls));
  const isDelayed = isFirstLife && startDelayMicros > 0;
  guest.enter(isDelayed ? () => void guest.timers.setTimer(run, startDelayMicros / MILLISECOND, []) : run);
}
