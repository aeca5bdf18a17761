/**
 * Parses the Jepsen etcd logs in Porcupine's test data: `INFO  jepsen.util - 3<tab>:invoke<tab>:cas<tab>[0 4]`. A
 * timeout counts as a failure for reads, and as an unknown outcome for other operations.
 */
import { exactNumber } from '../history/exact-number.ts';
import { MalformedHistory, quote } from '../history/malformed-history.ts';
import type { EventType, HistoryEvent } from './history-event.ts';

const LINE = /^INFO\s+jepsen\.util\s+-\s+(\d+|:nemesis)\s+:(invoke|ok|fail|info)\s+:(\S+)\s*(.*)$/;

export function readEtcdLog(text: string): HistoryEvent[] {
  return text.split('\n').flatMap((line, index) => (line.trim() === '' ? [] : [readLine(line.trimEnd(), index + 1)]));
}

function readLine(text: string, line: number): HistoryEvent {
  const match = LINE.exec(text);
  if (match === null) {
    const expected = '"INFO  jepsen.util - <process> :invoke|:ok|:fail|:info :read|:write|:cas <value>"';
    throw new MalformedHistory(line, `invalid event ${quote(text)}`, expected);
  }
  const [, writer, type, f, rest] = match as unknown as [string, string, EventType, string, string];
  if (writer === ':nemesis') return { line, process: writer, type, f, key: undefined, value: rest };
  if (f !== 'read' && f !== 'write' && f !== 'cas')
    throw new MalformedHistory(line, `unknown operation :${f}`, ':read, :write or :cas');
  const process = Number(writer);
  const isTimeout = rest.startsWith(':timed-out') || type === 'info';
  if (isTimeout) return { line, process, type: f === 'read' ? 'fail' : 'info', f, key: undefined, value: undefined };
  return { line, process, type, f, key: undefined, value: readValue(f, rest.trim(), line) };
}

function readValue(f: string, text: string, line: number): unknown {
  const numbers = (f === 'cas' ? /^\[(-?\d+|nil)\s+(-?\d+|nil)\]$/ : /^(-?\d+|nil)$/).exec(text)?.slice(1);
  if (numbers === undefined) {
    const expected = f === 'cas' ? 'the expected value and the new value, such as [0 4]' : 'an integer or nil';
    throw new MalformedHistory(line, `invalid value ${quote(text)} for :${f}`, expected);
  }
  const values = numbers.map((number) => (number === 'nil' ? null : exactNumber(number)));
  return f === 'cas' ? values : values[0];
}
