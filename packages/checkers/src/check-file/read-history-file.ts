import { MalformedHistory } from '../history/malformed-history.ts';
import { isPending, type Operation } from '../history/operation.ts';
import { readEtcdLog } from '../readers/etcd-log.ts';
import { tryJson } from '../readers/exact-json.ts';
import type { HistoryEvent, ParsedOperation } from '../readers/history-event.ts';
import { readEdnEvents, readJsonEvents } from '../readers/jepsen-events.ts';
import { readOperationLines, RETURNING } from '../readers/operation-lines.ts';
import { pairEvents } from '../readers/pair-events.ts';
import { readSessions, readSessionsText } from '../readers/sessions.ts';
import type { Transaction } from '../transactions/transaction.ts';
import type { HistoryFormat } from './history-format.ts';

export interface HistoryFile {
  readonly format: HistoryFormat;
  readonly parsed: readonly ParsedOperation[];
  /** The operations, ready for the linearizability checker. Set only for the `jsonl` format. */
  readonly operations?: readonly Operation[];
  /** The transactions, if the file lists them directly, as the `sessions` and `hist` formats do. */
  readonly transactions?: readonly Transaction[];
  /** The model that the file declares, if any. */
  readonly model?: string | undefined;
  readonly initial?: unknown;
  readonly notes: readonly string[];
}

/** Parses a history file. Throws MalformedHistory if it is invalid. */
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

/** Converts an operation to the form that the Jepsen and transaction checks expect. */
function parsedOf(operation: Operation): ParsedOperation {
  const { id, client, f, key, value, expected, result, invokedOrder, returnedOrder, line = 0 } = operation;
  const isOpen = isPending(operation);
  const argument = f === 'cas' ? [expected, value] : value;
  const completionValue = RETURNING.includes(f) ? (result ?? null) : argument;
  return {
    id,
    process: client,
    f,
    key,
    argument,
    result: isOpen ? undefined : completionValue,
    outcome: isOpen ? 'open' : 'ok',
    invokedOrder,
    returnedOrder,
    line,
  };
}
