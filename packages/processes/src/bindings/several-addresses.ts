/**
 * Implements `autoSelectFamily`, which makes a socket try each of a host's addresses in turn (RFC 8305). Node's own
 * implementation uses real handles and timers. Here, Node.js connects to the first address, and the simulated handle
 * falls back to the others.
 *
 * Assumes that Node.js calls the handle's `connect` or `connect6` right after the lookup.
 */
import type { LookupAddress } from 'node:dns';
import { isIP, type BlockList, type LookupFunction, type Socket } from 'node:net';
import { getSystemErrorName } from 'node:util';
import { networkError } from '../errors/system-error.ts';
import type { Guest } from '../guest/guest.ts';
import { ConnectionHandle } from './handles/connection-handle.ts';
import type { PendingRequest } from './handles/stream-handle.ts';

interface Attempts {
  readonly guest: Guest;
  readonly socket: Socket;
  /** The connection timeout for every address but the last. */
  readonly attemptMillis: number;
}

/** Returns the valid addresses without duplicates, alternating between address families. */
function sortAddresses(found: readonly LookupAddress[]): LookupAddress[] {
  const valid = found.filter(
    ({ address, family }, index) =>
      isIP(address) !== 0 && [4, 6].includes(family) && found.findIndex((each) => each.address === address) === index,
  );
  const rankOf = (entry: LookupAddress): number =>
    2 * valid.filter(({ family }) => family === entry.family).indexOf(entry) +
    Number(entry.family !== valid[0]!.family);
  return valid.toSorted((left, right) => rankOf(left) - rankOf(right));
}

/** Returns a `lookup` function that makes the socket try all of the host's addresses. */
export function lookUpAll(attempts: Attempts, lookup: LookupFunction): LookupFunction {
  const { socket } = attempts;
  return (host, options, callback) =>
    lookup(host, { ...options, all: true }, (error, result) => {
      if (error) return (callback as (error: Error) => void)(error);
      const found = Array.from(result as LookupAddress[]);
      const addresses = sortAddresses(found);
      const { _handle: handle, blockList } = socket as unknown as { _handle: ConnectionHandle; blockList?: BlockList };
      const allowed = addresses.filter(({ address, family }) => !blockList?.check(address, `ipv${family as 4}`));
      if (addresses.length > 1 && allowed.length > 0 && socket.connecting) {
        const connect = (request: PendingRequest, _first: string, port: number): number => {
          for (const { address, family } of allowed.slice(1)) socket.emit('lookup', null, address, family, host);
          const targets = allowed.map((each) => ({ ...each, port }));
          connectInTurn(attempts, handle, request, targets);
          return 0;
        };
        Object.assign(handle, { connect, connect6: connect });
      }
      const first = allowed[0] ?? addresses[0] ?? found[0];
      callback(null, first?.address as string, first?.family);
    });
}

function connectInTurn(
  { guest, socket, attemptMillis }: Attempts,
  handle: ConnectionHandle,
  request: PendingRequest,
  targets: readonly (LookupAddress & { readonly port: number })[],
): void {
  const errors: NodeJS.ErrnoException[] = [];
  const attempted: string[] = [];
  Object.assign(socket, { autoSelectFamilyAttemptedAddresses: attempted });
  const attempt = (): void => {
    const { address, port, family } = targets[errors.length]!;
    const isLast = errors.length === targets.length - 1;
    if (errors.length > 0) socket.emit('connectionAttempt', address, port, family);
    attempted.push(`${address}:${port}`);
    const fail = (code: string, event: string): void => {
      if (!socket.connecting) return;
      const error = Object.assign(networkError(code, 'connect', attempted.at(-1)), { address, port });
      errors.push(error);
      socket.emit(event, address, port, family, error);
      if (isLast) socket.destroy(Object.assign(new AggregateError(errors), { code: errors[0]!.code }));
      else if (socket.connecting) attempt();
    };
    const expire = (): void => fail('ETIMEDOUT', 'connectionAttemptTimeout');
    const timer = isLast ? undefined : guest.timers.setTimer(expire, attemptMillis, []).unref();
    const oncomplete = (status: number): void => {
      timer?.close();
      if (status === 0) request.oncomplete(0, handle, request, true, true);
      else fail(getSystemErrorName(status), 'connectionAttemptFailed');
    };
    const status = ConnectionHandle.prototype.connect.call(handle, { oncomplete }, address, port);
    if (status !== 0) oncomplete(status);
  };
  attempt();
}
