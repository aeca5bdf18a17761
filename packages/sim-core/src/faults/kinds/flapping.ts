import type { FaultWindow } from '../../values/fault-data.ts';
import { HOUR, MILLISECOND, type Micros } from '../../values/time.ts';
import { drawLinks, LINK_FIELDS, matchesLink, type LinkFilter } from '../families/links.ts';
import type { FaultDefinition } from '../fault-definition.ts';

/** Each period starts with the time that the link is up. While down, the link drops messages at both ends. */
export interface FlappingFault extends FaultWindow, LinkFilter {
  readonly kind: 'flapping';
  readonly periodMicros: Micros;
  readonly upPpm: number;
}

export const flapping: FaultDefinition<FlappingFault> = {
  kind: 'flapping',
  family: 'links',
  summary: 'links go up and down periodically',
  source: 'Gill, Jain and Nagappan, Understanding Network Failures in Data Centers, SIGCOMM 2011',
  fields: [
    { name: 'periodMicros', type: 'micros', min: 1, max: HOUR, description: 'length of one up and down cycle' },
    { name: 'upPpm', type: 'ppm', description: 'share of the period in which links are up' },
    ...LINK_FIELDS,
  ],
  draw(drawing) {
    const { random, at, until } = drawing;
    const periodMicros = random.pick([10, 100, 600]) * MILLISECOND;
    const upPpm = random.pick([200_000, 500_000, 800_000]);
    return [{ kind: 'flapping', periodMicros, upPpm, ...drawLinks(drawing), at, until }];
  },
  cuts: (fault, link) => fault.upPpm < 1_000_000 && matchesLink(fault, link),
  applyToLink(fault, link) {
    if (matchesLink(fault, link)) link.flap(fault.at, fault.periodMicros, fault.upPpm);
  },
};
