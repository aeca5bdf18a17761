import type { FaultWindow } from '../../values/fault-data.ts';
import { drawLinks, LINK_FIELDS, matchesLink, type LinkFilter } from '../families/links.ts';
import type { FaultDefinition } from '../fault-definition.ts';

export interface LossFault extends FaultWindow, LinkFilter {
  readonly kind: 'loss';
  readonly ppm: number;
}

export const loss: FaultDefinition<LossFault> = {
  kind: 'loss',
  family: 'links',
  summary: 'messages are lost independently of each other',
  source: 'fair-lossy links (Cachin, Guerraoui and Rodrigues, 2.4.2)',
  fields: [{ name: 'ppm', type: 'ppm', description: 'probability that a message is lost' }, ...LINK_FIELDS],
  frequency: 'often',
  draw(drawing) {
    const { random, at, until } = drawing;
    return [{ kind: 'loss', ppm: random.pick([50_000, 300_000, 800_000]), ...drawLinks(drawing), at, until }];
  },
  cuts: (fault, link) => fault.ppm === 1_000_000 && matchesLink(fault, link),
  applyToLink(fault, link) {
    if (matchesLink(fault, link)) link.addLoss(fault.ppm);
  },
};
