/** Transactional consistency models, weakest first. Each one forbids everything that the weaker ones forbid. */
export const CONSISTENCY_MODELS = [
  'read-uncommitted',
  'read-committed',
  'read-atomic',
  'snapshot-isolation',
  'serializable',
  'strong-session-serializable',
  'strict-serializable',
] as const;

/** A consistency model for transactions. */
export type ConsistencyModel = (typeof CONSISTENCY_MODELS)[number];

/** The weakest model that forbids an anomaly (Adya 1999; Elle's elle.consistency-model). */
const WEAKEST_FORBIDDING: Readonly<Record<string, ConsistencyModel>> = {
  G0: 'read-uncommitted',
  'duplicate-elements': 'read-uncommitted',
  'incompatible-order': 'read-uncommitted',
  'dirty-update': 'read-uncommitted',
  'garbage-read': 'read-uncommitted',
  'future-read': 'read-committed',
  G1a: 'read-committed',
  G1b: 'read-committed',
  G1c: 'read-committed',
  internal: 'read-atomic',
  'G-single': 'snapshot-isolation',
  'G-nonadjacent': 'snapshot-isolation',
  'lost-update': 'snapshot-isolation',
  'G2-item': 'serializable',
};

function weakestForbidding(anomaly: string): ConsistencyModel {
  if (anomaly.endsWith('-realtime')) return 'strict-serializable';
  if (anomaly.endsWith('-process')) return 'strong-session-serializable';
  return WEAKEST_FORBIDDING[anomaly] ?? 'strict-serializable';
}

export function forbids(model: ConsistencyModel, anomaly: string): boolean {
  return CONSISTENCY_MODELS.indexOf(weakestForbidding(anomaly)) <= CONSISTENCY_MODELS.indexOf(model);
}
