/** Describes a node without knowing its protocol: notes, operations, repeated requests, and changes of the state. */
import {
  formatMicros,
  type Gist,
  type Micros,
  type NarratedEvent,
  type Narrator,
  type OperationId,
  type SentenceWithGist,
  type TraceLine,
} from '@barksim/sim-core';
import type { SessionFact } from '@barksim/wire';
import { formatPath } from '../rendering/paths.ts';
import { callFaultInWords } from './describe-event.ts';
import { gistOfCallFault, gistOfText, predicateOf } from './gist.ts';
import { listMessages } from './run-nodes.ts';
import {
  changesBetween,
  describeOperand,
  describeOperation,
  describeValue,
  isWorthTelling,
  type ValueDifference,
} from './short-texts.ts';
import { factOf, firstLineOf, sessionFactOf } from './trace-facts.ts';

const MAX_CHANGES = 3;
/** Characters of a message, and of a field in the last state of a node. They often hold the value that matters. */
const MAX_CONTENT_LENGTH = { message: 90, field: 160 };

export interface PlainSentence extends SentenceWithGist {
  /** Whether a narrator of the scenario has said it, about another event than the boot of its node. */
  readonly isNarrated?: boolean;
  readonly isFault?: boolean;
  /** Whether it only lists the changes and messages of a handler. */
  readonly isPlain?: boolean;
  /** The operation that the sentence is about. */
  readonly startOf?: OperationId;
  readonly endOf?: OperationId;
}

export class PlainNarrator implements Narrator {
  readonly #tellsState: boolean;
  readonly #describe: (operation: any) => string;
  readonly #describeResult: (result: any) => string;
  /** The operations in progress, oldest first. */
  readonly #open = new Map<OperationId, OpenOperation>();
  /** The requests that were sent during the newest operation. */
  readonly #requests = new Set<string>();

  constructor(tellsState: boolean, { operation, result }: Narrator, nodeNames: readonly string[] = []) {
    this.#tellsState = tellsState;
    this.#describe = operation === undefined ? describeOperation : (given) => operation(given, nodeNames);
    this.#describeResult = result ?? describeOperand;
  }

  event(event: NarratedEvent): PlainSentence[] {
    const { lines, node, header } = event;
    const sentences: PlainSentence[] = [];
    // Several nodes can boot in one event.
    for (const line of lines.filter((each) => (each.node ?? node) === node)) {
      const { kind, type, data } = line;
      if (kind === 'note' && type !== 'detail') sentences.push(describeNote(node, line));
      if (kind === 'return') sentences.push(...this.#end(node, type as string, data as EndedOperation));
      if (kind === 'invoke') sentences.push(this.#start(node, data as StartedOperation, header.atMicros));
    }
    const [oldest] = this.#open.values();
    // With several operations, the request may belong to any of them.
    if (this.#hasRepeated(lines) && header.kind === 'timer' && this.#open.size === 1) {
      const name = this.#describe(oldest!.operation);
      sentences.push({ text: `${node} repeats ${name}`, gist: gistOfStep('repeat', name), importance: 2 });
    }
    if (sentences.length === 0 && this.#tellsState) sentences.push(...describeHandler(event));
    return sentences;
  }

  #start(node: string, { id, operation }: StartedOperation, atMicros: Micros): PlainSentence {
    this.#open.set(id, { operation, startedAtMicros: atMicros });
    this.#requests.clear();
    const name = this.#describe(operation);
    return { text: `${node} starts ${name}`, gist: gistOfStep('start', name), importance: 2, startOf: id };
  }

  /** Like the checkers: `c1: get key "x" -> 3`. */
  #end(node: string, type: string, { id, result }: EndedOperation): PlainSentence[] {
    if (!this.#open.has(id)) return [];
    const { operation } = this.#open.get(id)!;
    this.#open.delete(id);
    const isWrite = (operation as { readonly value?: unknown } | undefined)?.value !== undefined;
    const outcome = type !== 'ok' ? type : isWrite && (result ?? null) === null ? 'ok' : this.#describeResult(result);
    const name = this.#describe(operation);
    return [
      { text: `${node}: ${name} -> ${outcome}`, gist: gistOfText('end', name, outcome), importance: 2, endOf: id },
    ];
  }

  /** Whether a message was sent again during an operation. */
  #hasRepeated(lines: readonly TraceLine[]): boolean {
    if (this.#open.size === 0) return false;
    const sent = lines.filter(({ kind }) => kind === 'send').map(({ data }) => JSON.stringify(data));
    const hasRepeated = sent.some((message) => this.#requests.has(message));
    for (const message of sent) this.#requests.add(message);
    return hasRepeated;
  }

  node(state: unknown): string {
    if (this.#tellsState) return describeState(state);
    const [oldest] = this.#open.values();
    if (oldest === undefined) return '';
    return `waits for ${this.#describe(oldest.operation)} since ${formatMicros(oldest.startedAtMicros)}`;
  }
}

interface OpenOperation {
  readonly operation: unknown;
  readonly startedAtMicros: Micros;
}

/** Data of `invoke` lines. */
interface StartedOperation {
  readonly id: OperationId;
  readonly operation: unknown;
}

/** Data of `return` lines. */
interface EndedOperation {
  readonly id: OperationId;
  readonly result: unknown;
}

/** Operations with the same function are alike. */
function gistOfStep(step: 'start' | 'repeat', operation: string): Gist {
  return { kind: `${step} ${operation.split(' ', 1)}`, texts: [operation] };
}

function describeNote(node: string, note: TraceLine): PlainSentence {
  const fault = factOf(note, 'call-fault');
  if (fault !== undefined)
    return { text: callFaultInWords(node, fault), gist: gistOfCallFault(node, fault), importance: 2, isFault: true };
  const step = sessionFactOf(note);
  const words = firstLineOf(String(note.data));
  const placed = factOf(note, 'placed-note');
  const gist = step ? gistOfSession(step) : { ...gistOfText('note', placed?.text ?? words), detail: placed?.place };
  return { text: `${node}: ${words}`, gist, importance: 2 };
}

function gistOfSession(step: SessionFact): Gist {
  const sessions = [step.session, ...('holders' in step ? step.holders : [])];
  const sql = 'batch' in step ? (step.batch?.sql ?? '') : '';
  const result = step.type === 'statement' ? step.result : step.type === 'session-end' ? (step.error ?? '') : '';
  const kind = `${step.type} ${step.session.client} ${sql.split(' ', 1)}`;
  return { kind, nodes: sessions.map(({ client }) => client), texts: [sql, result] };
}

function describeHandler(event: NarratedEvent): PlainSentence[] {
  const { header, node, hasBooted, before, after, lines } = event;
  const sent = lines.filter((line) => line.kind === 'send' && line.from === node && line.to !== node);
  const changes = toldChanges(before, after);
  if (!hasBooted && changes.length + sent.length === 0) return [];
  const text = describeHandling(event, changes, sent);
  const kind = hasBooted ? 'restart' : `handle ${header.type ?? header.kind}`;
  const importance = hasBooted ? 3 : changes.length > 0 ? 2 : 0;
  return [{ text, gist: { kind, texts: [predicateOf({ node, text })] }, importance, isPlain: true }];
}

/**
 * Such as `n1 handles ping from n2: count changes from 0 to 1; sends pong to n2`. Tells only the first changes. `sent`
 * has the lines of the messages.
 */
export function describeHandling(
  { header, node, hasBooted }: Pick<NarratedEvent, 'header' | 'node' | 'hasBooted'>,
  changes: readonly ValueDifference[],
  sent: readonly TraceLine[],
  nameMessage: (line: TraceLine) => string = describeMessage,
): string {
  const told = (changes.length === MAX_CHANGES + 1 ? changes : changes.slice(0, MAX_CHANGES)).map(describeChange);
  const leftOut = changes.length - told.length;
  if (leftOut > 0) told.push(`${leftOut} more changes`);
  const cause = hasBooted ? 'restarts' : describeTrigger(header, nameMessage);
  const sends = sent.length === 0 ? '' : `sends ${listMessages(sent, nameMessage)}`;
  if (told.length === 0) return `${node} ${cause}${sends && `, and ${sends}`}`;
  return `${node} ${cause}: ${told.join(', ')}${sends && `; ${sends}`}`;
}

function describeTrigger(header: TraceLine, nameMessage: (line: TraceLine) => string): string {
  const { kind, type, from } = header;
  if (kind === 'message') return `handles ${nameMessage(header)} from ${from}`;
  if (kind === 'timer') return `handles its timer ${type}`;
  return kind === 'restart' ? 'tries to restart' : 'ends a sync';
}

export function toldChanges(before: unknown, after: unknown): ValueDifference[] {
  return changesBetween(before, after).filter(({ path }) => isWorthTelling(formatPath(path)));
}

/** The type of a message, and its other fields. */
export function describeMessage({ type, data }: TraceLine): string {
  const { type: _type, ...content } = data as { readonly type: string };
  return Object.keys(content).length === 0
    ? String(type)
    : `${type} ${describeValue(content, MAX_CONTENT_LENGTH.message)}`;
}

function describeState(state: unknown): string {
  const fields = toldChanges({}, state);
  return fields
    .map(({ path, after }) => `${formatPath(path)} is ${describeValue(after, MAX_CONTENT_LENGTH.field)}`)
    .join(', ');
}

function describeChange({ path, before, after }: ValueDifference): string {
  const [name, old, now] = [formatPath(path), describeValue(before), describeValue(after)];
  if (before === undefined) return `${name} is ${now}`;
  if (after === undefined) return `${name} is gone (it was ${old})`;
  // Long values are cut, and may differ only beyond the cut.
  return old === now ? `${name} changes` : `${name} changes from ${old} to ${now}`;
}
