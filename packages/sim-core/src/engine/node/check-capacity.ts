/** Validates a node's capacity options. */
import { DROP_POLICIES } from '../../network/send-queue.ts';
import { DELAY } from '../../random/delay.ts';
import { checkName } from '../../validation/option-names.ts';
import * as s from '../../validation/schema.ts';
import type { CapacityOptions } from '../world-spec.ts';

const CAPACITY = s.fields(
  { workers: s.integer(1), queueLimit: s.count, dropPolicy: s.oneOf(DROP_POLICIES), service: DELAY },
  { serviceByType: s.recordOf(DELAY) },
);

/** Throws ContractError if the capacity is invalid. */
export function checkCapacity(capacity: CapacityOptions, node: string, messageNames: readonly string[]): void {
  s.checkOptions(capacity, CAPACITY, `the capacity of ${node}`);
  for (const type of Object.keys(capacity.serviceByType ?? {}))
    checkName(type, messageNames, `message type '${type}' in \`serviceByType\` of ${node}`);
}
