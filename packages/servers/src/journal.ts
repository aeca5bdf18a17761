/** A file of records that survives crashes of the server. */
import fs from 'node:fs';

/**
 * When records are durable: `always` before the server replies, `everysec` at most a second later, `never` if the server
 * keeps nothing. With `everysec`, a crash loses the last second.
 */
export type Persistence = (typeof PERSISTENCES)[number];
export const PERSISTENCES = ['always', 'everysec', 'never'] as const;

const FILE = 'journal';

export class Journal {
  #descriptor = -1;
  readonly #persistence: Persistence;

  /** Reads the records of the file, oldest first. Without `persistence`, the journal keeps nothing. */
  constructor(persistence: Persistence, restore: (record: any) => void) {
    this.#persistence = persistence;
    if (persistence === 'never') return;
    const text = orExit(() => {
      this.#descriptor = fs.openSync(FILE, 'a+');
      const bytes = fs.readFileSync(FILE);
      // A crash can leave a part of the last record, to which no client has a reply.
      const length = bytes.lastIndexOf('\n') + 1;
      if (length < bytes.length) fs.ftruncateSync(this.#descriptor, length);
      syncDirectory();
      return bytes.toString('utf8', 0, length);
    });
    for (const line of text.split('\n')) if (line !== '') restore(JSON.parse(line));
    if (persistence === 'everysec') setInterval(() => orExit(() => fs.fdatasyncSync(this.#descriptor)), 1_000).unref();
  }

  /** Adds a record, which is stored as JSON. */
  append(record: unknown): void {
    if (this.#persistence === 'never') return;
    const line = `${JSON.stringify(record)}\n`;
    orExit(() => {
      // `writeSync` may write only a part, and throw no error.
      fs.appendFileSync(this.#descriptor, line);
      if (this.#persistence === 'always') fs.fdatasyncSync(this.#descriptor);
    });
  }
}

/** Ends the server if its disk fails, as Redis does with `appendfsync always`. It recovers when it starts again. */
function orExit<T>(useDisk: () => T): T {
  try {
    return useDisk();
  } catch (error) {
    console.error(String(error));
    process.exit(1);
  }
}

/** Makes the name of a new file durable. */
function syncDirectory(): void {
  const descriptor = fs.openSync('.', 'r');
  fs.fsyncSync(descriptor);
  fs.closeSync(descriptor);
}
