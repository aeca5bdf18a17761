/** Carries out the faults of `kinds/processes.ts` in one process. */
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

/** A targeted stall ends this long after a full second. It then also passes a deadline that a timer has missed narrowly. */
const OVERRUN_MICROS: Micros = 10 * MILLISECOND;

/** A node has one probe for all its processes, also after a restart. */
const transfersByNode = new WeakMap<Guest['probe'], Map<Fault, number>>();

export class ProcessEffects {
  readonly #guest: Guest;
  /** The number of reads and writes that each `dead-connection` has seen on this node. */
  readonly #transfers: Map<Fault, number>;
  /** How often each chain of calls has read the date again, in a handler that could still stall. */
  readonly #dateReadings = new Map<string, number>();

  constructor(guest: Guest) {
    this.#guest = guest;
    this.#transfers = transfersByNode.get(guest.probe) ?? new Map();
    transfersByNode.set(guest.probe, this.#transfers);
  }

  /** Returns the time that passes before this reading of a clock. `dateMicros` is set if the date is read again. */
  stallMicros(dateMicros: number | undefined): Micros {
    const guest = this.#guest;
    const fault = this.#find('stalls', ({ ppm }) =>
      ppm === undefined ? dateMicros !== undefined && this.#isTurnOfPlace() : guest.jitter.chance(ppm),
    );
    if (fault === undefined) return 0;
    const micros = Math.min(fault.stallMicros, fault.ppm === undefined ? timeToNextSecond(dateMicros!) : Infinity);
    const length = formatDuration(micros);
    guest.note(() => `reads the clock again in the same handler, ${length} later${at(locateCall(currentStack()))}`);
    return micros;
  }

  /**
   * A place stalls at its readings number 1, 3, 7, 15 and so on. A rare place thus gets a stall at once, and a frequent one
   * leaves most handlers to the places after it.
   */
  #isTurnOfPlace(): boolean {
    const place = identifyCaller(currentStack());
    const count = (this.#dateReadings.get(place) ?? 0) + 1;
    this.#dateReadings.set(place, count);
    return place !== '' && (count & (count + 1)) === 0;
  }

  poolDelayMicros(): Micros {
    return this.#find('slow-thread-pool')?.delayMicros ?? 0;
  }

  readDelayMicros(): Micros {
    return this.#find('slow-reader')?.delayMicros ?? 0;
  }

  findsIpv6(): boolean {
    return this.#find('dual-stack') !== undefined;
  }

  onRequest({ closeAfterResponse }: ServedRequest): void {
    const fault = this.#find('no-keep-alive', () => closeAfterResponse !== undefined);
    if (fault !== undefined) closeAfterResponse!(fault.isSilent === true);
  }

  /** Call this before each write and after each read of a connection that the process has opened. */
  onTransfer({ middlebox, endpoints }: TcpConnection): void {
    if (middlebox?.action !== 'pass') return;
    const fault = this.#find('dead-connection', (each) => {
      if (!each.peers.includes(endpoints.peer)) return false;
      const count = (this.#transfers.get(each) ?? 0) + 1;
      this.#transfers.set(each, count);
      return count === (each.occurrence ?? 1);
    });
    if (fault !== undefined) middlebox.forget('reset-server');
  }

  /** Returns the first active fault of a kind that applies, and counts its effect. */
  #find<Kind extends FaultKind, Found extends Extract<Fault, { kind: Kind }>>(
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

/** In whole milliseconds, and with the overrun. */
function timeToNextSecond(dateMicros: number): Micros {
  return SECOND - Math.floor((dateMicros % SECOND) / MILLISECOND) * MILLISECOND + OVERRUN_MICROS;
}
