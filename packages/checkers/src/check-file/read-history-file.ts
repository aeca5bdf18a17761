import { MalformedHistory } from '../history/malformed-history.ts';
import { isPending, type Operation } from '../history/operation.ts';
import { readEtcdLog } from '../readers/etcd-log.ts';
import { tryJson } from '../readers/exact-json.ts';
import type { HistoryEvent, ParsedOperation } from '../readers/history-event.ts';
import { readEdnEvents, readJsonEvents } from '../readers/jepsen-events.ts';
import { readOperationLines } from '../readers/operation-lines.ts';
import { pairEvents } from '../readers/pair-events.ts';
import { readSessions, readSessionsText } from '../readers/sessions.ts';
import type { Transaction } from '../transactions/transaction.ts';
import type { HistoryFormat } from './history-format.ts';

export interface HistoryFile {
  readonly format: HistoryFormat;
  readonly parsed: readonly ParsedOperation[];
  /** For `jsonl`. */
  readonly operations?: readonly Operation[];
  /** For `sessions` and `hist`. */
  readonly transactions?: readonly Transaction[];
  /** Named in the file. */
  readonly model?: string | undefined;
  readonly initial?: unknown;
  readonly notes: readonly string[];
}

/** Throws MalformedHistory. */
export function readHistoryFile(text: string, format: HistoryFormat): HistoryFile {
  switch (format) {
    case 'jsonl': {
      const lines = readOperationLines(text);
      return {
        format,
        ...lines,
        get parsed() {
          return lines.operations.map(parsedOf);
        },
      };
    }
    case 'sessions': {
      const value = tryJson(text);
      if (value === undefined) throw new MalformedHistory(0, 'the file is not JSON', '{"sessions": [...]}');
      return { format, parsed: [], transactions: readSessions(value), notes: [] };
    }
    case 'hist':
      return { format, parsed: [], transactions: readSessionsText(text), notes: [] };
    default: {
      const { operations, notes } = pairEvents(readEvents(text, format));
      return { format, parsed: operations, notes };
    }
  }
}

function readEvents(text: string, format: HistoryFormat): Iterable<HistoryEvent> {
  if (format === 'json') return readJsonEvents(text);
  return format === 'porcupine-etcd' ? readEtcdLog(text) : readEdnEvents(text);
}

const RETURNING = ['read', 'get', 'dequeue', 'pop', 'txn', 'generate'];

/** For the checks that take parsed operations. */
function parsedOf(operation: Operation): ParsedOperation {
  const { id, client, f, key, value, expected, result, invokedOrder, returnedOrder, line = 0 } = operation;
  const isOpen = isPending(operation);
  const argument = f === 'cas' ? [expected, value] : value;
  return {
    id,
    process: client,
    f,
    key,
    argument,
    result: isOpen ? undefined : RETURNING.includes(f) ? (result ?? null) : argument,
    outcome: isOpen ? 'open' : 'ok',
    invokedOrder,
    returnedOrder,
    line,
  };
}
