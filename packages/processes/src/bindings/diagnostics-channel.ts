/**
 * Subscribers and stores of `node:diagnostics_channel` belong to one life of a process. Node.js has one list for all, so
 * they are in it only while their process handles an event.
 */
import { channel } from 'node:diagnostics_channel';
import { findShownChanges } from '../isolation/own-changes.ts';

type ActiveChannel = Record<
  'subscribe' | 'unsubscribe' | 'bindStore' | 'unbindStore',
  (entry: object, ...rest: unknown[]) => unknown
>;

/** The class of channels that have subscribers. Node.js does not export it. Assumes that a channel changes to it. */
function findActivePrototype(): ActiveChannel {
  const active = channel('barksim');
  const ignore = (): void => {};
  active.subscribe(ignore);
  const prototype = Object.getPrototypeOf(active) as ActiveChannel;
  active.unsubscribe(ignore);
  return prototype;
}

export const activeChannelPrototype = findActivePrototype();

/** Returns the two methods that add an entry to a channel, and remove it. */
function registering(add: keyof ActiveChannel, remove: keyof ActiveChannel): Partial<ActiveChannel> {
  const { [add]: addEntry, [remove]: removeEntry } = activeChannelPrototype;
  return {
    [add](this: ActiveChannel, entry: object, ...rest: unknown[]): void {
      addEntry.call(this, entry, ...rest);
      const changes = findShownChanges();
      // A second transform for a store replaces the first.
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
