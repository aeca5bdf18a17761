/** Processes up to `limit` items concurrently and yields the results in order. Reads from `items` lazily. */
export async function* inParallel<Item, Result>(
  items: Iterable<Item> | AsyncIterable<Item>,
  limit: number,
  work: (item: Item) => Promise<Result>,
): AsyncGenerator<Result> {
  const running: Promise<Result>[] = [];
  try {
    for await (const item of items) {
      const result = work(item);
      // Avoid an unhandled rejection. The error is thrown later, when this result is yielded.
      result.catch(() => undefined);
      running.push(result);
      if (running.length >= limit) yield running.shift()!;
    }
    while (running.length > 0) yield running.shift()!;
  } finally {
    await Promise.allSettled(running);
  }
}

/** Like `inParallel`, but collects the results in an array. */
export function mapInParallel<Item, Result>(
  ...parameters: Parameters<typeof inParallel<Item, Result>>
): Promise<Result[]> {
  return Array.fromAsync(inParallel(...parameters));
}
