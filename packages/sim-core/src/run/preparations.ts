/** Lets a tool say why it waits while a scenario is prepared, in any thread. That work has no heartbeat. */
import { withoutGuards } from '../guards/guards.ts';

const CHANNEL = 'barksim/preparations';

/** The texts that the current listeners have received. Several threads may do the same work. */
const announced = new Set<string>();
let listener: ((text: string) => void) | undefined;

/** Call this before slow work, or for a notice that isn't part of a run. Example: `building an image`. */
export function announcePreparation(text: string): void {
  withoutGuards(() => {
    // A message would reach this thread only after the work.
    if (listener !== undefined) return deliver(text);
    const channel = new BroadcastChannel(CHANNEL);
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no origin
    channel.postMessage(text);
    channel.close();
  });
}

/** Calls `listen` once for each text, instead of the listener so far. Returns a function that restores that one. */
export function listenToPreparations(listen: (text: string) => void): () => void {
  const outer = listener;
  listener = listen;
  const channel = new BroadcastChannel(CHANNEL);
  channel.addEventListener('message', (event) => deliver((event as MessageEvent).data as string));
  channel.unref();
  return () => {
    channel.close();
    listener = outer;
    if (outer === undefined) announced.clear();
  };
}

function deliver(text: string): void {
  if (announced.has(text)) return;
  announced.add(text);
  listener?.(text);
}
