/** Pipes for the standard streams of child processes and worker threads. */
import { Readable, Writable } from 'node:stream';
import { AsyncScope } from '../async-scope.ts';
import type { Guest } from '../guest.ts';
import { Mailbox } from './mailbox.ts';

export class Pipe extends Mailbox<Buffer> {
  #writerCount = 0;

  /** Registers a writer. The pipe closes once all its writers have exited. */
  addWriter(guest: Guest): void {
    this.#writerCount += 1;
    guest.onEnd.push(() => {
      this.#writerCount -= 1;
      if (this.#writerCount === 0) this.end();
    });
  }
}

/** Returns a stream that reads from a pipe. Reading keeps the process alive, unless `isReferenced` is false. */
export function readPipe(guest: Guest, pipe: Pipe, isReferenced = true): Readable {
  let isOpen = false;
  const handle = {
    get keepsRunning() {
      return isReferenced && stream.readableFlowing !== false && !stream.destroyed;
    },
  };
  const scope = new AsyncScope(guest, 'PIPEWRAP');
  const stream = new Readable({
    read() {
      if (isOpen) return;
      isOpen = true;
      guest.handles.add(handle);
      const onEnd = (): void => {
        guest.handles.delete(handle);
        stream.push(null);
      };
      pipe.setReader({ guest, scope, onItem: (bytes) => stream.destroyed || stream.push(bytes), onEnd });
    },
  });
  const setReferenced = (value: boolean) => (): Readable => {
    isReferenced = value;
    return stream;
  };
  return Object.assign(stream, { ref: setReferenced(true), unref: setReferenced(false) });
}

export function writePipe(guest: Guest, pipe: Pipe): Writable {
  guest.onEnd.push(() => pipe.end());
  const stream: Writable = new Writable({
    write(bytes: Buffer, _encoding, callback) {
      if (!guest.isDead) pipe.put(Buffer.from(bytes));
      callback();
    },
    destroy(error, callback) {
      pipe.end();
      callback(error);
    },
  });
  return withRefMethods(stream);
}

/** Adds `ref` and `unref` to a stream that never keeps its process running. */
export function withRefMethods<Stream extends object>(stream: Stream): Stream {
  return Object.assign(stream, { ref: () => stream, unref: () => stream });
}
