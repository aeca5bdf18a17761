/** The properties of BarkFS whose violation is harm. */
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
 * All other properties are rules. A replica that lacks data may be replaced before a client reads it, and of two
 * primaries, only the one with the later version can complete a write.
 */
export const BARKFS_HARMS: Harms = {
  [DURABILITY]: 'loss',
  [MASTERS_AGREE]: 'disagreement',
  [APPEND]: 'impossible-result',
  [WRITE_WHOLE]: 'impossible-result',
  [READ_CONTENTS]: 'impossible-result',
  [NAMESPACE_LINEARIZABLE]: 'impossible-result',
};
