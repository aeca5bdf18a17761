/** The IPC channel between a forked process and its parent: `send`, `disconnect` and their events. */
import type { EventEmitter } from 'node:events';
import type net from 'node:net';
import process from 'node:process';
import v8 from 'node:v8';
import { sendSocket } from '../bindings/sent-sockets.ts';
import { checkType, codedError, invalidType } from '../errors/argument-errors.ts';
import { AsyncScope } from '../guest/async-scope.ts';
import type { Guest } from '../guest/guest.ts';
import type { ChannelEnd } from '../guest/ipc/mailbox.ts';
import { ProcessEnded } from '../guest/process-ended.ts';

export interface IpcMessage {
  readonly data: string | Buffer;
  /** Returns the socket that was sent with the message. */
  readonly receiveSocket: (() => net.Socket) | undefined;
}

export interface IpcOptions {
  readonly guest: Guest;
  readonly end: ChannelEnd<IpcMessage>;
  readonly isAdvanced: boolean;
  /** Returns the process at the other end, or undefined if it hasn't started. */
  findPeer(): Guest | undefined;
  /** The channel keeps the process running while this is positive. Calling `ref` or `unref` overrides that. */
  countReferences(): number;
  onClose?(): void;
}

/** One end of the channel: a `ChildProcess`, or the child's `process` object. */
export interface IpcTarget extends EventEmitter {
  connected: boolean;
  /** The counted methods are undocumented, but execa calls them. */
  channel: Record<'ref' | 'unref' | 'refCounted' | 'unrefCounted', () => void> | null;
  send(message: unknown, ...rest: unknown[]): boolean;
  disconnect(): void;
}

/** Adds the `IpcTarget` members to an emitter, and connects it to the channel. */
export function connectChannel(emitter: EventEmitter, options: IpcOptions): void {
  const target = emitter as IpcTarget;
  const { guest } = options;
  const { inbox, outbox } = options.end;
  let isReferenced: boolean | undefined;
  let extraReferences = 0;
  const handle = {
    get keepsRunning() {
      return isReferenced ?? options.countReferences() + extraReferences > 0;
    },
    dispose: () => outbox.end(),
  };
  /** Messages that arrived before there was a listener. */
  const early: (readonly unknown[])[] = [];

  function send(message: unknown, ...rest: any[]): boolean {
    if (guest.isDead) throw new ProcessEnded();
    const callback = rest.find((each) => typeof each === 'function') as ((error: Error | null) => void) | undefined;
    const [socket, settings = {}] = rest.slice(0, callback === undefined ? 2 : rest.indexOf(callback));
    checkType('options', settings, 'object');
    if (!target.connected) {
      const error = codedError('ERR_IPC_CHANNEL_CLOSED', 'Channel closed');
      process.nextTick(() => (callback === undefined ? target.emit('error', error) : callback(error)));
      return false;
    }
    const data = serialize(message, options.isAdvanced);
    outbox.put({ data, receiveSocket: socket ? sendSocket(socket, settings, options.findPeer()) : undefined });
    if (callback !== undefined) process.nextTick(callback, null);
    return true;
  }

  function close(): void {
    Object.assign(target, { connected: false, channel: null });
    guest.handles.delete(handle);
    inbox.setReader(undefined);
    outbox.end();
    process.nextTick(() => {
      target.emit('disconnect');
      options.onClose?.();
    });
  }

  function receive({ data, receiveSocket }: IpcMessage): void {
    const message = typeof data === 'string' ? JSON.parse(data) : v8.deserialize(data);
    const args = [message, receiveSocket?.()];
    if (typeof message?.cmd === 'string' && /^NODE_./.test(message.cmd)) target.emit('internalMessage', ...args);
    else if (!target.emit('message', ...args)) early.push(args);
  }

  Object.assign(target, {
    connected: true,
    channel: {
      ref: () => void (isReferenced = true),
      unref: () => void (isReferenced = false),
      refCounted: () => void (extraReferences += 1),
      unrefCounted: () => void (extraReferences -= 1),
    },
    send,
    disconnect() {
      if (target.connected) close();
      else target.emit('error', codedError('ERR_IPC_DISCONNECTED', 'IPC channel is already disconnected'));
    },
  });
  target.on('newListener', (event) => {
    if (event === 'message') process.nextTick(() => early.splice(0).forEach((args) => target.emit('message', ...args)));
  });
  guest.handles.add(handle);
  inbox.setReader({ guest, scope: new AsyncScope(guest, 'PIPEWRAP'), onItem: receive, onEnd: close });
}

function serialize(message: unknown, isAdvanced: boolean): string | Buffer {
  if (message === undefined)
    throw codedError('ERR_MISSING_ARGS', 'The "message" argument must be specified', TypeError);
  if (!['string', 'object', 'number', 'boolean'].includes(typeof message))
    throw invalidType('message', 'one of type string, object, number, or boolean', message);
  return isAdvanced ? v8.serialize(message) : JSON.stringify(message);
}
