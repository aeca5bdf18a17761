/** Checks the network options of a scenario before the run starts. */
import { checkDelay } from '../random/delay.ts';
import { checkCount, checkPpm, checkSpread } from '../validation/check-options.ts';
import { ContractError } from '../validation/contract-error.ts';
import { DROP_POLICIES } from './send-queue.ts';
import type { BurstLoss, LinkOptions, QueueLimit } from './network-options.ts';

/** `where` names the link in error messages. Throws ContractError. */
export function checkLinkOptions(options: LinkOptions, where: string): void {
  for (const name of ['lossPpm', 'duplicatePpm', 'reorderPpm'] as const) checkPpm(options[name], `${where}: ${name}`);
  for (const name of ['duplicateSpreadMicros', 'reorderWindowMicros'] as const)
    checkSpread(options[name], `${where}: ${name}`);
  checkDelay(options.delay, where);
  if (options.corruptPpm !== undefined) checkPpm(options.corruptPpm, `${where}: corruptPpm`);
  if (options.burstLoss !== undefined) checkBurstLoss(options.burstLoss, `${where}: burstLoss`);
  if (options.bytesPerSecond !== undefined) checkCount(options.bytesPerSecond, 1, `${where}: bytesPerSecond`);
  if (options.queueLimit !== undefined) checkQueueLimit(options.queueLimit, `${where}: queueLimit`);
}

function checkBurstLoss(loss: BurstLoss, where: string): void {
  for (const name of ['enterPpm', 'leavePpm', 'badLossPpm', 'goodLossPpm'] as const)
    checkPpm(loss[name], `${where}.${name}`);
}

function checkQueueLimit({ messages, bytes, drop }: QueueLimit, where: string): void {
  if (messages !== undefined) checkCount(messages, 0, `${where}.messages`);
  if (bytes !== undefined) checkCount(bytes, 0, `${where}.bytes`);
  if (!DROP_POLICIES.includes(drop)) {
    throw new ContractError(`${where}.drop is '${String(drop)}': expected one of ${DROP_POLICIES.join(', ')}`);
  }
}
