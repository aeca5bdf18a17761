import type { DataSource } from '@barksim/services/internal';

/** Exposes this process's data to snapshots. `readTables` runs outside the process and must not change its state. */
export function offerTables(readTables: DataSource['readTables']): void {
  Reflect.set(process, Symbol.for('barksim.data'), { readTables } satisfies DataSource);
}
