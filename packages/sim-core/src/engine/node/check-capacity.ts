/** Validates the capacity of a node. */
import { checkDelay } from '../../random/delay.ts';
import { checkCount } from '../../validation/check-options.ts';
import { ContractError } from '../../validation/contract-error.ts';
import type { CapacityOptions } from '../world-spec.ts';

const POLICIES: readonly string[] = ['newest', 'oldest', 'random'];

/** Throws ContractError if the capacity is invalid. */
export function checkCapacity(capacity: CapacityOptions, node: string, messageNames: readonly string[]): void {
  const where = `the capacity of ${node}`;
  checkCount(capacity.workers, 1, `${where}: workers`);
  checkCount(capacity.queueLimit, 0, `${where}: queueLimit`);
  if (!POLICIES.includes(capacity.dropPolicy)) {
    throw new ContractError(`${where}: dropPolicy is '${capacity.dropPolicy}': expected one of ${POLICIES.join(', ')}`);
  }
  checkDelay(capacity.service, `${where}: service`);
  for (const [type, shape] of Object.entries(capacity.serviceByType ?? {})) {
    if (!messageNames.includes(type)) {
      throw new ContractError(
        `${where}: serviceByType names '${type}': expected a message type (${messageNames.join(', ')})`,
      );
    }
    checkDelay(shape, `${where}: serviceByType.${type}`);
  }
}
