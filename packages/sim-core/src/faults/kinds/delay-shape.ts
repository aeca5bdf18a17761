import type { FaultWindow } from '../../values/fault-data.ts';
import type { DelayShape } from '../../random/delay.ts';
import { MILLISECOND } from '../../values/time.ts';
import { drawLinks, LINK_FIELDS, matchesLink, type LinkFilter } from '../families/links.ts';
import type { FaultDefinition } from '../fault-definition.ts';

/** If several such faults overlap, the last one to start determines the distribution. */
export interface DelayShapeFault extends FaultWindow, LinkFilter {
  readonly kind: 'delay-shape';
  readonly delay: DelayShape;
}

const DRAWN_SHAPES: readonly DelayShape[] = [
  { kind: 'uniform', minMicros: MILLISECOND, maxMicros: 100 * MILLISECOND },
  { kind: 'heavy-tailed', minMicros: MILLISECOND, maxMicros: 800 * MILLISECOND },
  { kind: 'exponential', minMicros: MILLISECOND, meanMicros: 50 * MILLISECOND, maxMicros: 500 * MILLISECOND },
];

export const delayShape: FaultDefinition<DelayShapeFault> = {
  kind: 'delay-shape',
  family: 'links',
  summary: 'message delays follow another distribution',
  source: 'Dean and Barroso, The Tail at Scale, CACM 2013',
  fields: [{ name: 'delay', type: 'delay', description: 'distribution of the delay' }, ...LINK_FIELDS],
  draw(drawing) {
    const { random, at, until } = drawing;
    return [{ kind: 'delay-shape', delay: random.pick(DRAWN_SHAPES), ...drawLinks(drawing), at, until }];
  },
  applyToLink(fault, link) {
    if (matchesLink(fault, link)) link.setDelay(fault.delay);
  },
};
