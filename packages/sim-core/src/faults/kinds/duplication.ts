import type { FaultWindow } from '../../values/fault-data.ts';
import { MILLISECOND, WIDEST_SPREAD, type Micros } from '../../values/time.ts';
import { drawLinks, LINK_FIELDS, matchesLink, type LinkFilter } from '../families/links.ts';
import type { FaultDefinition } from '../fault-definition.ts';

export interface DuplicationFault extends FaultWindow, LinkFilter {
  readonly kind: 'duplication';
  readonly ppm: number;
  readonly spreadMicros: Micros;
}

export const duplication: FaultDefinition<DuplicationFault> = {
  kind: 'duplication',
  family: 'links',
  summary: 'messages are delivered twice',
  source: 'retransmission below the application (TigerBeetle VOPR: packet replay)',
  fields: [
    { name: 'ppm', type: 'ppm', description: 'probability that a message is duplicated' },
    {
      name: 'spreadMicros',
      type: 'micros',
      max: WIDEST_SPREAD,
      description: 'maximum extra delay of the copy, on top of its own link delay',
    },
    ...LINK_FIELDS,
  ],
  frequency: 'often',
  draw(drawing) {
    const { random, at, until } = drawing;
    const ppm = random.pick([50_000, 300_000, 1_000_000]);
    const spreadMicros = random.pick([1, 30, 300, 1_500]) * MILLISECOND;
    return [{ kind: 'duplication', ppm, spreadMicros, ...drawLinks(drawing), at, until }];
  },
  applyToLink(fault, link) {
    if (matchesLink(fault, link)) link.addDuplication(fault.ppm, fault.spreadMicros);
  },
};
