/**
 * Copies the data that a program sends, stores or records, as a real network or disk would. This makes it safe for a
 * program to pass parts of its own state. Only plain data is accepted.
 */
import { copyData, wrapHost, type Cell, type Disk, type Host, type Log, type HistoryWriter } from '@barksim/sim-core';
import { IncrementalCopier, InvalidValueError } from '@barksim/sim-core/internal';

export function copyingHost(host: Host): Host {
  return wrapHost(host, {
    disk: copyingDisk(host.disk),
    history: copyingHistory(host.history),
    send: (to, message) => host.send(to, copyMessage(message)),
    sendWhenDurable: (to, message) => host.sendWhenDurable(to, copyMessage(message)),
  });
}

function copyMessage<Message>(message: Message): Message {
  return typeof message === 'object' && message !== null ? copyData(message, 'message') : refuseMessage(message);
}

function refuseMessage(message: unknown): never {
  throw new InvalidValueError(`the message is ${String(message)}: expected an object such as { type: 'ping' }`);
}

function copyingHistory(history: HistoryWriter): HistoryWriter {
  return {
    invoke: (operation) => history.invoke(copyData(operation, 'operation')),
    ok: (id, result) => history.ok(id, copyData(result, 'result')),
    fail: (id, reason) => history.fail(id, reason),
    unknown: (id, reason) => history.unknown(id, reason),
  };
}

function copyingDisk(disk: Disk): Disk {
  const copiers = new Map<string, IncrementalCopier>();
  return {
    log: <Record>(name: string) => copyingLog<Record>(disk.log(name)),
    cell: <Value>(name: string) => copyingCell<Value>(disk.cell(name), name, copiers),
    cellNames: () => disk.cellNames(),
    file: (name) => disk.file(name),
    fileNames: () => disk.fileNames(),
    freeBytes: () => disk.freeBytes(),
    sync: () => disk.sync(),
    barrier: () => disk.barrier(),
  };
}

function copyingCell<Value>(cell: Cell<Value>, name: string, copiers: Map<string, IncrementalCopier>): Cell<Value> {
  return {
    read: () => copyData(cell.read()),
    write(value) {
      if (!copiers.has(name)) copiers.set(name, new IncrementalCopier());
      cell.write(copiers.get(name)!.copy(value));
    },
    remove() {
      copiers.delete(name);
      cell.remove();
    },
  };
}

function copyingLog<Record>(log: Log<Record>): Log<Record> {
  return {
    get firstIndex() {
      return log.firstIndex;
    },
    get lastIndex() {
      return log.lastIndex;
    },
    get: (index) => copyData(log.get(index)),
    append: (record) => log.append(copyData(record, 'record')),
    rewrite: (index) => log.rewrite(index),
    truncateFrom: (index) => log.truncateFrom(index),
    compactTo: (index) => log.compactTo(index),
  };
}
