/** The properties of BarkFS whose violation is harm. */
import type { Harms } from '@barksim/authoring/protocols';
import {
  APPEND,
  CONTENTS_KEPT,
  DURABILITY,
  MASTERS_AGREE,
  NAMESPACE_LINEARIZABLE,
  READ_CONTENTS,
  REPLICAS_EQUAL,
  UNIQUE_PRIMARY,
  WRITE_WHOLE,
} from './property-names.ts';

/** All other properties are rules. */
export const BARKFS_HARMS: Harms = {
  [DURABILITY]: 'loss',
  [APPEND]: 'loss',
  [WRITE_WHOLE]: 'loss',
  [CONTENTS_KEPT]: 'loss',
  [REPLICAS_EQUAL]: 'disagreement',
  [MASTERS_AGREE]: 'disagreement',
  [UNIQUE_PRIMARY]: 'two-leaders',
  [READ_CONTENTS]: 'impossible-result',
  [NAMESPACE_LINEARIZABLE]: 'impossible-result',
};
