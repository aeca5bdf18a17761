/** Passes a connection to another process. Relies on `net.Socket`'s `_handle` property and `handle` option. */
import dgram from 'node:dgram';
import net from 'node:net';
import { codedError } from '../errors/argument-errors.ts';
import { notSimulated } from '../errors/not-simulated.ts';
import type { Guest } from '../guest/guest.ts';
import type { ConnectionHandle } from './handles/connection-handle.ts';

const ADVICE = 'have `cluster` workers listen on the same port';

/** Returns a function that creates the socket in the receiver, or undefined if there is no connection to pass. */
export function sendSocket(
  socket: unknown,
  { keepOpen }: { readonly keepOpen?: boolean },
  receiver: Guest | undefined,
): (() => net.Socket) | undefined {
  if (socket instanceof net.Server || socket instanceof dgram.Socket)
    notSimulated('a server or UDP socket in a message to another process', ADVICE)();
  if (!(socket instanceof net.Socket))
    throw codedError('ERR_INVALID_HANDLE_TYPE', 'This handle type cannot be sent', TypeError);
  if (keepOpen === true) notSimulated('the `keepOpen` option', ADVICE)();
  const own = (socket as { _handle?: ConnectionHandle | null })._handle;
  const handle = receiver?.isDead === false ? own?.moveTo(receiver) : undefined;
  socket.destroy();
  return handle && (() => new (receiver!.getBuiltin('net').Socket)({ handle, readable: true, writable: true }));
}
