import type { FaultWindow } from '../../values/fault-data.ts';
import { MILLISECOND, WIDEST_SPREAD, type Micros } from '../../values/time.ts';
import { drawLinks, LINK_FIELDS, matchesLink, type LinkFilter } from '../families/links.ts';
import type { FaultDefinition } from '../fault-definition.ts';

export interface ReorderFault extends FaultWindow, LinkFilter {
  readonly kind: 'reorder';
  readonly ppm: number;
  readonly windowMicros: Micros;
}

export const reorder: FaultDefinition<ReorderFault> = {
  kind: 'reorder',
  family: 'links',
  summary: 'messages are delayed, so that later messages overtake them',
  source: 'several paths and parallel connections (Bellardo and Savage, Measuring Packet Reordering, 2002)',
  fields: [
    { name: 'ppm', type: 'ppm', description: 'probability that a message is delayed' },
    { name: 'windowMicros', type: 'micros', max: WIDEST_SPREAD, description: 'maximum extra delay' },
    ...LINK_FIELDS,
  ],
  frequency: 'often',
  draw(drawing) {
    const { random, at, until } = drawing;
    const ppm = random.pick([50_000, 300_000, 800_000]);
    const windowMicros = random.pick([5, 50, 200, 1_000]) * MILLISECOND;
    return [{ kind: 'reorder', ppm, windowMicros, ...drawLinks(drawing), at, until }];
  },
  applyToLink(fault, link) {
    if (matchesLink(fault, link)) link.addReordering(fault.ppm, fault.windowMicros);
  },
};
