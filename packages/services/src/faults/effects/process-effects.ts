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

/** A targeted stall overshoots the next whole second by this much, to cross deadlines that a timer narrowly missed. */
const OVERRUN_MICROS: Micros = 10 * MILLISECOND;

/** Keyed by probe, because all of a node's processes share one, even across restarts. */
const transfersByNode = new WeakMap<Guest['probe'], Map<Fault, number>>();

export class ProcessEffects {
  readonly #guest: Guest;
  /** The number of reads and writes that each `dead-connection` has seen on this node. */
  readonly #transfers: Map<Fault, number>;
  /** How many times each call stack has reread the date in a handler that hadn't stalled yet. */
  readonly #dateReadings = new Map<string, number>();

  constructor(guest: Guest) {
    this.#guest = guest;
    this.#transfers = transfersByNode.get(guest.probe) ?? new Map();
    transfersByNode.set(guest.probe, this.#transfers);
  }

  /** Returns how long to stall before this clock read. `dateMicros` is set if the handler is rereading the date. */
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
   * A call site stalls on its 1st, 3rd, 7th and 15th clock read, and so on. That way, a rarely used site stalls right
   * away, and a busy site doesn't always take the one stall that each handler is allowed.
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

  /** Call this before each write and after each read on an outgoing connection. */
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

  /** Returns the first active fault of this kind that satisfies `applies`, and records that it took effect. */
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

/** Returns the time until the next whole second, rounded up to a millisecond, plus the overrun. */
function timeToNextSecond(dateMicros: number): Micros {
  return SECOND - Math.floor((dateMicros % SECOND) / MILLISECOND) * MILLISECOND + OVERRUN_MICROS;
}
