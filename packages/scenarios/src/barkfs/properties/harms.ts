/** The BarkFS properties whose violations users would notice, such as lost data. */
import type { Harms } from '@barksim/authoring/protocols';
import {
  APPEND,
  DURABILITY,
  MASTERS_AGREE,
  NAMESPACE_LINEARIZABLE,
  READ_CONTENTS,
  WRITE_WHOLE,
} from './property-names.ts';

/**
 * Any property not listed here is an internal rule, which can be violated without affecting users. For example, a
 * replica with missing data may be replaced before a client reads it, and if there are two primaries, only the one with
 * the newer version can complete a write.
 */
export const BARKFS_HARMS: Harms = {
  [DURABILITY]: 'loss',
  [MASTERS_AGREE]: 'disagreement',
  [APPEND]: 'impossible-result',
  [WRITE_WHOLE]: 'impossible-result',
  [READ_CONTENTS]: 'impossible-result',
  [NAMESPACE_LINEARIZABLE]: 'impossible-result',
};
