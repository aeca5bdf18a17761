/** Copies a database to another connection, step by step. See https://sqlite.org/backup.html. */
import * as code from './codes.ts';
import type { Connection } from './connection.ts';
import type { Pointer } from './sqlite-wasm.ts';

export interface Progress {
  readonly totalPages: number;
  readonly remainingPages: number;
}

export class Backup {
  isDone = false;
  readonly #target: Connection;
  readonly #handle: Pointer;

  /** Takes ownership of `target` and closes it when the backup ends. */
  constructor(source: Connection, sourceSchema: string, target: Connection, targetSchema: string) {
    const { wasm } = source;
    this.#target = target;
    this.#handle = wasm.withCopy(sourceSchema, (from) =>
      wasm.withCopy(targetSchema, (to) => wasm.c.sqlite3_backup_init(target.handle, to, source.handle, from)),
    );
    if (this.#handle !== 0) return;
    try {
      target.check(wasm.c.sqlite3_errcode(target.handle));
    } finally {
      target.close();
    }
  }

  /** Copies up to `pages` pages. A lock on either database delays the copy. */
  transfer(pages: number): Progress {
    const { c } = this.#target.wasm;
    const status: number = c.sqlite3_backup_step(this.#handle, pages);
    this.#target.check([code.BUSY, code.LOCKED].includes(status & 0xff) ? code.OK : status);
    this.isDone = status === code.DONE;
    return {
      totalPages: c.sqlite3_backup_pagecount(this.#handle),
      remainingPages: c.sqlite3_backup_remaining(this.#handle),
    };
  }

  close(): void {
    if (!this.#target.isOpen) return;
    this.#target.wasm.c.sqlite3_backup_finish(this.#handle);
    this.#target.close();
  }
}
