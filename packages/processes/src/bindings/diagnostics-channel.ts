/**
 * Keeps `node:diagnostics_channel` subscribers and stores private to the process that added them. Node.js keeps one
 * global list, so they are only registered while their process is handling an event.
 */
import { channel } from 'node:diagnostics_channel';
import { findShownChanges } from '../isolation/own-changes.ts';

type ActiveChannel = Record<
  'subscribe' | 'unsubscribe' | 'bindStore' | 'unbindStore',
  (entry: object, ...rest: unknown[]) => unknown
>;

/** Returns Node's unexported prototype for active channels. Assumes that subscribing switches a channel to it. */
function findActivePrototype(): ActiveChannel {
  const active = channel('barksim');
  const ignore = (): void => {};
  active.subscribe(ignore);
  const prototype = Object.getPrototypeOf(active) as ActiveChannel;
  active.unsubscribe(ignore);
  return prototype;
}

export const activeChannelPrototype = findActivePrototype();

/** Wraps a pair of add and remove methods so that they track the current process's entries. */
function registering(add: keyof ActiveChannel, remove: keyof ActiveChannel): Partial<ActiveChannel> {
  const { [add]: addEntry, [remove]: removeEntry } = activeChannelPrototype;
  return {
    [add](this: ActiveChannel, entry: object, ...rest: unknown[]): void {
      addEntry.call(this, entry, ...rest);
      const changes = findShownChanges();
      // Binding the same store again replaces its transform function.
      if (add === 'bindStore') changes?.unregister(this, entry);
      changes?.register({ list: this, entry, add: () => this[add](entry, ...rest), remove: () => this[remove](entry) });
    },
    [remove](this: ActiveChannel, entry: object): unknown {
      findShownChanges()?.unregister(this, entry);
      return removeEntry.call(this, entry);
    },
  };
}

export const SIMULATED_SUBSCRIPTIONS = {
  ...registering('subscribe', 'unsubscribe'),
  ...registering('bindStore', 'unbindStore'),
};
