import type { FaultWindow } from '../../values/fault-data.ts';
import { MILLISECOND, type Micros } from '../../values/time.ts';
import { drawLinks, LINK_FIELDS, matchesLink, type LinkFilter } from '../families/links.ts';
import type { FaultDefinition } from '../fault-definition.ts';

export interface SlowLinkFault extends FaultWindow, LinkFilter {
  readonly kind: 'slow-link';
  readonly extraMicros: Micros;
  /** Default: 0. */
  readonly microsPerKilobyte?: Micros;
}

export const slowLink: FaultDefinition<SlowLinkFault> = {
  kind: 'slow-link',
  family: 'links',
  summary: 'every message takes longer',
  source: 'FoundationDB simulation: clogged pairs',
  fields: [
    { name: 'extraMicros', type: 'micros', description: 'extra delay of each message' },
    {
      name: 'microsPerKilobyte',
      type: 'micros',
      default: 0,
      max: 1_000_000_000,
      description: 'extra delay for each 1,000 bytes of a message',
    },
    ...LINK_FIELDS,
  ],
  frequency: 'often',
  draw(drawing) {
    const { random, at, until } = drawing;
    const extraMicros = random.int(MILLISECOND, 200 * MILLISECOND);
    const microsPerKilobyte = random.chance(300_000) ? random.pick([10, 200]) * MILLISECOND : 0;
    return [{ kind: 'slow-link', extraMicros, microsPerKilobyte, ...drawLinks(drawing), at, until }];
  },
  applyToLink(fault, link) {
    if (matchesLink(fault, link)) link.slowDown(fault.extraMicros, fault.microsPerKilobyte ?? 0);
  },
};
