import type { FaultWindow } from '../../values/fault-data.ts';
import { MILLISECOND, WIDEST_SPREAD, type Micros } from '../../values/time.ts';
import { drawLinks, LINK_FIELDS, matchesLink, type LinkFilter } from '../families/links.ts';
import type { FaultDefinition } from '../fault-definition.ts';

/** Affects messages that are sent during the fault. Their second delivery may come after it. */
export interface ReplayFault extends FaultWindow, LinkFilter {
  readonly kind: 'replay';
  readonly ppm: number;
  readonly afterMicros: Micros;
  readonly spreadMicros?: Micros;
}

/** Limits both fields, so that their sum is at most `WIDEST_SPREAD`. */
const MAX_WAIT: Micros = WIDEST_SPREAD / 2;

export const replay: FaultDefinition<ReplayFault> = {
  kind: 'replay',
  family: 'links',
  summary: 'messages are delivered a second time, much later',
  source: 'TigerBeetle, packet simulator: packets are replayed',
  fields: [
    { name: 'ppm', type: 'ppm', description: 'probability that a message is replayed' },
    { name: 'afterMicros', type: 'micros', max: MAX_WAIT, description: 'minimum time from sending to the replay' },
    { name: 'spreadMicros', type: 'micros', default: 0, max: MAX_WAIT, description: 'maximum extra time' },
    ...LINK_FIELDS,
  ],
  // Replays may come from an earlier term or lease, but arrive before the quiet time ends.
  draw(drawing) {
    const { random, at, until } = drawing;
    const afterMicros = random.pick([20, 200, 800]) * MILLISECOND;
    const ppm = random.pick([30_000, 300_000]);
    const spreadMicros = Math.floor(afterMicros / 2);
    return [{ kind: 'replay', ppm, afterMicros, spreadMicros, ...drawLinks(drawing), at, until }];
  },
  applyToLink(fault, link) {
    const { ppm, afterMicros, spreadMicros = 0 } = fault;
    if (matchesLink(fault, link)) link.addReplay(ppm, afterMicros, afterMicros + spreadMicros);
  },
};
