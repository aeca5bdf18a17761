import type { DataSource } from '@barksim/services/internal';

/** Lets snapshots read the data of this process. `readTables` runs outside of the process, and must not change it. */
export function offerTables(readTables: DataSource['readTables']): void {
  Reflect.set(process, Symbol.for('barksim.data'), { readTables } satisfies DataSource);
}
