/** `node:v8`, which reports a fixed heap size. */
import v8 from 'node:v8';
import { copyModule } from '../confinement/modules.ts';
import { MEMORY } from '../guest/process/process-usage.ts';

const HEAP_LIMIT_BYTES = 2 ** 31;

/** Returns an object with the same fields as `real`, taken from `values` or set to 0. */
function withValues(real: object, values: Readonly<Record<string, unknown>> = {}): object {
  return Object.fromEntries(Object.keys(real).map((key) => [key, values[key] ?? 0]));
}

export function createV8(): typeof v8 {
  const { heapTotal, heapUsed, external } = MEMORY;
  return copyModule(v8, {
    // The real tag depends on the CPU.
    cachedDataVersionTag: () => 1,
    getHeapCodeStatistics: () => withValues(v8.getHeapCodeStatistics()),
    getHeapStatistics: () =>
      withValues(v8.getHeapStatistics(), {
        total_heap_size: heapTotal,
        total_physical_size: heapTotal,
        total_available_size: HEAP_LIMIT_BYTES - heapUsed,
        used_heap_size: heapUsed,
        heap_size_limit: HEAP_LIMIT_BYTES,
        external_memory: external,
      }),
    getHeapSpaceStatistics: () => [
      {
        space_name: 'old_space',
        space_size: heapTotal,
        space_used_size: heapUsed,
        space_available_size: heapTotal - heapUsed,
        physical_space_size: heapTotal,
      },
    ],
  });
}
