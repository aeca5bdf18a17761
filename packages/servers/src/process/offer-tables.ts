import type { DataSource } from '@barksim/services/internal';

/** Lets barksim read this process's data to compare runs. `readTables` must not change the process's state. */
export function offerTables(readTables: DataSource['readTables']): void {
  Reflect.set(process, Symbol.for('barksim.data'), { readTables } satisfies DataSource);
}
