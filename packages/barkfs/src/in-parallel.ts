/** Works on several items at a time, and yields the results in order. Takes an item only when there is room for it. */
export async function* inParallel<Item, Result>(
  items: Iterable<Item> | AsyncIterable<Item>,
  limit: number,
  work: (item: Item) => Promise<Result>,
): AsyncGenerator<Result> {
  const running: Promise<Result>[] = [];
  try {
    for await (const item of items) {
      const result = work(item);
      // An error is thrown in its turn.
      result.catch(() => undefined);
      running.push(result);
      if (running.length >= limit) yield running.shift()!;
    }
    while (running.length > 0) yield running.shift()!;
  } finally {
    await Promise.allSettled(running);
  }
}

/** Returns all results of `inParallel`. */
export async function mapInParallel<Item, Result>(
  ...parameters: Parameters<typeof inParallel<Item, Result>>
): Promise<Result[]> {
  const results: Result[] = [];
  for await (const result of inParallel(...parameters)) results.push(result);
  return results;
}
