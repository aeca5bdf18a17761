/** Applies the faults defined in `kinds/processes.ts` to one process. */
import {
  currentStack,
  identifyCaller,
  locateCall,
  type Guest,
  type ServedRequest,
  type TcpConnection,
} from '@barksim/processes';
import { formatDuration, MILLISECOND, SECOND, type Fault, type FaultKind, type Micros } from '@barksim/sim-core';
import { at } from '../../watch/places.ts';

/** How far a stall runs past the next whole second, so that deadlines on or just after that second expire too. */
const OVERRUN_MICROS: Micros = 10 * MILLISECOND;

/** Each node's read and write counts for `dead-connection` faults. Keyed by `guest.probe`, which survives restarts. */
const transfersByNode = new WeakMap<Guest['probe'], Map<Fault, number>>();

export class ProcessEffects {
  readonly #guest: Guest;
  /** For each `dead-connection` fault, the number of socket reads and writes on this node while it was active. */
  readonly #transfers: Map<Fault, number>;
  /** For each call site, the number of clock reads so far at which a `stalls` fault could have paused the process. */
  readonly #dateReadings = new Map<string, number>();

  constructor(guest: Guest) {
    this.#guest = guest;
    this.#transfers = transfersByNode.getOrInsert(guest.probe, new Map());
  }

  /**
   * Returns how long a `stalls` fault pauses the process before this clock read. `dateMicros` is the current date, and
   * is only passed if the same event handler has already read it.
   */
  stallMicros(dateMicros: number | undefined): Micros {
    const guest = this.#guest;
    const fault = this.find('stalls', ({ ppm }) =>
      ppm === undefined ? dateMicros !== undefined && this.#isTurnOfPlace() : guest.jitter.chance(ppm),
    );
    if (fault === undefined) return 0;
    const micros = Math.min(fault.stallMicros, fault.ppm === undefined ? timeToNextSecond(dateMicros!) : Infinity);
    const length = formatDuration(micros);
    guest.note(() => `reads the clock again in the same handler, ${length} later${at(locateCall(currentStack()))}`);
    return micros;
  }

  /**
   * Whether to stall the calling code now. Each call site stalls on its 1st, 3rd, 7th, 15th… clock read. An event
   * handler can only stall once, so this backoff keeps busy call sites from crowding out rare ones.
   */
  #isTurnOfPlace(): boolean {
    const place = identifyCaller(currentStack());
    const count = (this.#dateReadings.get(place) ?? 0) + 1;
    this.#dateReadings.set(place, count);
    return place !== '' && (count & (count + 1)) === 0;
  }

  onRequest({ closeAfterResponse }: ServedRequest): void {
    const fault = this.find('no-keep-alive', () => closeAfterResponse !== undefined);
    if (fault !== undefined) closeAfterResponse!(fault.isSilent === true);
  }

  /** Call this before each write and after each read on an outgoing connection. Real servers only report writes. */
  onTransfer({ middlebox, endpoints }: TcpConnection): void {
    if (middlebox?.action !== 'pass') return;
    const fault = this.find('dead-connection', (each) => {
      if (!each.peers.includes(endpoints.peer)) return false;
      const count = (this.#transfers.get(each) ?? 0) + 1;
      this.#transfers.set(each, count);
      return count === (each.occurrence ?? 1);
    });
    if (fault !== undefined) middlebox.forget('reset-server');
  }

  /** Returns the first active fault of this kind that satisfies `applies`, and records that it took effect. */
  find<Kind extends FaultKind, Found extends Extract<Fault, { kind: Kind }>>(
    kind: Kind,
    applies?: (fault: Found) => boolean,
  ): Found | undefined {
    const { probe } = this.#guest;
    for (const fault of probe.programFaults() as readonly Found[]) {
      if (fault.kind !== kind || applies?.(fault) === false) continue;
      probe.sometimes(`effect/${kind}`);
      return fault;
    }
    return undefined;
  }
}

/** Returns the time until the next whole second, rounded up to a millisecond, plus `OVERRUN_MICROS`. */
function timeToNextSecond(dateMicros: number): Micros {
  return SECOND - Math.floor((dateMicros % SECOND) / MILLISECOND) * MILLISECOND + OVERRUN_MICROS;
}
