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

/** An anomaly's suffix names the extra order that it relies on. Weakest first: none, session order, real time. */
const ORDERS = ['', '-process', '-realtime'] as const;

/** Splits the models that have an order into their two parts. The names are Jepsen's. */
const ORDERED_MODELS = {
  'strong-session-snapshot-isolation': ['snapshot-isolation', '-process'],
  'strong-snapshot-isolation': ['snapshot-isolation', '-realtime'],
  'strong-session-serializable': ['serializable', '-process'],
  'strict-serializable': ['serializable', '-realtime'],
} as const;

/** The levels that a run's transactions can be checked for. */
export const TRANSACTION_LEVELS = [
  'strict-serializable',
  'strong-session-serializable',
  'serializable',
  'strong-snapshot-isolation',
  'strong-session-snapshot-isolation',
  'snapshot-isolation',
  'read-committed',
] as const;

/** An isolation level. The `strong-session` ones respect each client's order, and the other strong ones real time. */
export type TransactionLevel = (typeof TRANSACTION_LEVELS)[number];

/** Every level that a history of lists can be checked for. */
export const LIST_APPEND_LEVELS = [...new Set([...CONSISTENCY_MODELS, ...TRANSACTION_LEVELS])];

export function forbids(model: ConsistencyModel | TransactionLevel, anomaly: string): boolean {
  const [isolation, order] = ORDERED_MODELS[model as keyof typeof ORDERED_MODELS] ?? [model, ''];
  const neededOrder = ORDERS.findLast((suffix) => anomaly.endsWith(suffix))!;
  const neededIsolation = WEAKEST_FORBIDDING[anomaly.slice(0, anomaly.length - neededOrder.length)] ?? 'serializable';
  return (
    CONSISTENCY_MODELS.indexOf(neededIsolation) <= CONSISTENCY_MODELS.indexOf(isolation) &&
    ORDERS.indexOf(neededOrder) <= ORDERS.indexOf(order)
  );
}
