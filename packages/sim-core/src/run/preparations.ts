/** Lets any thread announce slow setup work, such as running migrations, so that the CLI can explain the wait. */
import { withoutGuards } from '../guards/guards.ts';

const CHANNEL = 'barksim/preparations';

/** The progress messages already shown, so that each appears only once when several threads do the same work. */
const announced = new Set<string>();
let listener: ((text: string) => void) | undefined;

/** Announces slow work, such as `building an image`, or any other notice that isn't part of a run. */
export function announcePreparation(text: string): void {
  withoutGuards(() => {
    // Call a listener on this thread directly, because a broadcast wouldn't arrive until the work was done.
    if (listener !== undefined) return deliver(text);
    const channel = new BroadcastChannel(CHANNEL);
    // oxlint-disable-next-line unicorn/require-post-message-target-origin -- a channel has no origin
    channel.postMessage(text);
    channel.close();
  });
}

/** Replaces the listener, which is called once per announcement. Returns a function that restores the previous one. */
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
