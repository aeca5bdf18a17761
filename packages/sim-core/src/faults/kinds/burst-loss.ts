import type { FaultWindow } from '../../values/fault-data.ts';
import type { BurstLoss } from '../../network/burst-loss.ts';
import { drawLinks, LINK_FIELDS, matchesLink, type LinkFilter } from '../families/links.ts';
import type { FaultDefinition } from '../fault-definition.ts';

/** Each link changes between a good and a bad state on its own. See `BurstLoss` for the model. */
export interface BurstLossFault extends FaultWindow, LinkFilter, Pick<BurstLoss, 'enterPpm' | 'leavePpm'> {
  readonly kind: 'burst-loss';
  /** Default: all messages. */
  readonly badLossPpm?: number;
  /** Default: none. */
  readonly goodLossPpm?: number;
}

const ALL = 1_000_000;

export const burstLoss: FaultDefinition<BurstLossFault> = {
  kind: 'burst-loss',
  family: 'links',
  summary: 'messages are lost in bursts',
  source: 'Gilbert 1960 and Elliott 1963, two-state model of burst noise',
  fields: [
    { name: 'enterPpm', type: 'ppm', description: 'probability for each message that a good link turns bad' },
    { name: 'leavePpm', type: 'ppm', description: 'probability for each message that a bad link turns good' },
    { name: 'badLossPpm', type: 'ppm', default: ALL, description: 'loss probability while the link is bad' },
    { name: 'goodLossPpm', type: 'ppm', default: 0, description: 'loss probability while the link is good' },
    ...LINK_FIELDS,
  ],
  draw(drawing) {
    const { random, at, until } = drawing;
    const enterPpm = random.pick([20_000, 100_000]);
    const leavePpm = random.pick([50_000, 300_000]);
    return [{ kind: 'burst-loss', enterPpm, leavePpm, ...drawLinks(drawing), at, until }];
  },
  // Shorter bursts are over after some messages.
  cuts: (fault, link) => fault.leavePpm === 0 && (fault.badLossPpm ?? ALL) === ALL && matchesLink(fault, link),
  applyToLink(fault, link) {
    const { enterPpm, leavePpm, badLossPpm = ALL, goodLossPpm = 0 } = fault;
    if (matchesLink(fault, link)) link.addBurstLoss({ enterPpm, leavePpm, badLossPpm, goodLossPpm });
  },
};
