import type { FaultWindow } from '../../values/fault-data.ts';
import { drawLinks, LINK_FIELDS, matchesLink, type LinkFilter } from '../families/links.ts';
import type { FaultDefinition } from '../fault-definition.ts';

/** Changes one value in a message. Links with a checksum drop the message. Other links deliver the corrupted copy. */
export interface CorruptionFault extends FaultWindow, LinkFilter {
  readonly kind: 'corruption';
  readonly ppm: number;
  /** Delivers corrupted messages even on links with a checksum. Default: false. */
  readonly evadesChecksum?: boolean;
}

export const corruption: FaultDefinition<CorruptionFault> = {
  kind: 'corruption',
  family: 'links',
  summary: 'messages are corrupted in flight; links with a checksum drop them',
  source: 'Stone and Partridge, When the CRC and TCP Checksum Disagree, SIGCOMM 2000; Amazon S3, 20 July 2008',
  fields: [
    { name: 'ppm', type: 'ppm', description: 'probability that a message is corrupted' },
    {
      name: 'evadesChecksum',
      type: 'flag',
      default: false,
      description: 'checksums miss the corruption, so that the receiver gets the message',
    },
    ...LINK_FIELDS,
  ],
  // Checksums detect all drawn corruption: the protocols do not promise to survive the rest.
  draw(drawing) {
    const { random, at, until } = drawing;
    return [{ kind: 'corruption', ppm: random.pick([20_000, 200_000]), ...drawLinks(drawing), at, until }];
  },
  cuts: (fault, link) => fault.ppm === 1_000_000 && matchesLink(fault, link),
  applyToLink(fault, link) {
    if (matchesLink(fault, link)) link.addCorruption(fault.ppm, fault.evadesChecksum ?? false);
  },
};
