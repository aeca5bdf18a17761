/** Describes what a node does without knowing its protocol: its log output, client operations and retries. */
import {
  formatMicros,
  type Micros,
  type NarratedEvent,
  type Narrator,
  type OperationId,
  type Sentence,
  type StoryLineParts,
  type TraceLine,
} from '@barksim/sim-core';
import { callFaultInWords } from './describe-event.ts';
import { describeOperand, describeOperation } from '../rendering/short-texts.ts';
import { factOf, firstLineOf, type OperationStep } from './trace-facts.ts';

export interface PlainSentence extends Sentence, Pick<StoryLineParts, 'abbreviations'> {
  /** A category that similar sentences share, such as `handle vote`. Calls and faults don't have one. */
  readonly kind?: string;
  /** Whether the sentence comes from a `Narrator` that the scenario supplies. Always false for a node's boot. */
  readonly isNarrated?: boolean;
  readonly isFault?: boolean;
  /** Whether the sentence quotes program output, or text added to the trace with `probe.note`. */
  readonly isNote?: boolean;
  /** Whether the sentence just lists a handler's state changes and sent messages. */
  readonly isPlain?: boolean;
  /** The id of the client operation whose start this sentence reports. */
  readonly startOf?: OperationId;
}

export class PlainNarrator implements Narrator {
  readonly #describe: (operation: any) => string;
  readonly #describeResult: (result: any) => string;
  /** The operations in progress, oldest first. */
  readonly #open = new Map<OperationId, OpenOperation>();
  /** The messages sent since the newest operation started, as JSON. Used to detect retries. */
  readonly #requests = new Set<string>();
  readonly #named: ReadonlySet<OperationId>;

  /** `named` has the operations that the violation's text refers to. They get the same name here. */
  constructor({ operation, result }: Narrator, nodeNames: readonly string[], named: ReadonlySet<OperationId>) {
    this.#named = named;
    this.#describe = (given) => operation?.(given, nodeNames) ?? describeOperation(given);
    this.#describeResult = (given) => result?.(given) ?? describeOperand(given);
  }

  event(event: NarratedEvent): PlainSentence[] {
    const { lines, node, header } = event;
    const sentences: PlainSentence[] = [];
    // Several nodes can boot in one event.
    for (const line of lines.filter((each) => (each.node ?? node) === node)) {
      const { kind, type, data } = line;
      if (kind === 'note' && type !== 'detail') sentences.push(describeNote(node, line));
      if (kind === 'return') sentences.push(...this.#end(node, type as string, data as OperationStep));
      if (kind === 'invoke') sentences.push(this.#start(node, data as OperationStep, header.atMicros));
    }
    const [oldest] = this.#open.values();
    // With several operations in progress, we can't tell which one is being retried.
    if (this.#hasRepeated(lines) && header.kind === 'timer' && this.#open.size === 1) {
      const name = this.#describe(oldest!.operation);
      sentences.push({ text: `${node} repeats ${name}`, kind: kindOfText('repeat', name, 1), importance: 2 });
    }
    return sentences;
  }

  #start(node: string, { id, operation }: OperationStep, atMicros: Micros): PlainSentence {
    this.#open.set(id, { operation, startedAtMicros: atMicros });
    this.#requests.clear();
    const name = this.#describe(operation);
    return {
      text: `${node} starts ${this.#withId(id, name)}`,
      kind: kindOfText('start', name, 1),
      importance: 2,
      startOf: id,
    };
  }

  /** Describes a completed operation in the same format as the checkers: `c1: get key "x" -> 3`. */
  #end(node: string, type: string, { id, result }: OperationStep): PlainSentence[] {
    if (!this.#open.has(id)) return [];
    const { operation } = this.#open.get(id)!;
    this.#open.delete(id);
    const isWrite = (operation as { readonly value?: unknown } | undefined)?.value !== undefined;
    const isEmptyWriteResult = isWrite && (result ?? null) === null;
    const outcome = type !== 'ok' || isEmptyWriteResult ? type : this.#describeResult(result);
    const name = this.#describe(operation);
    const text = `${node}: ${this.#withId(id, `${name} -> ${outcome}`)}`;
    return [{ text, kind: kindOfText('end', name), importance: 2 }];
  }

  #withId(id: OperationId, text: string): string {
    return this.#named.has(id) ? `op${id} (${text})` : text;
  }

  /** Whether a message was sent again during an operation. */
  #hasRepeated(lines: readonly TraceLine[]): boolean {
    if (this.#open.size === 0) return false;
    const sent = lines.filter(({ kind }) => kind === 'send').map(({ data }) => JSON.stringify(data));
    const hasRepeated = sent.some((message) => this.#requests.has(message));
    for (const message of sent) this.#requests.add(message);
    return hasRepeated;
  }

  node(): string {
    const [oldest] = this.#open.values();
    if (oldest === undefined) return '';
    return `has been waiting for ${this.#describe(oldest.operation)} since ${formatMicros(oldest.startedAtMicros)}`;
  }
}

interface OpenOperation {
  readonly operation: unknown;
  readonly startedAtMicros: Micros;
}

/** Categorizes free-form text by its `source` and its first few words, such as `commits entry`. */
export function kindOfText(source: string, text: string, wordCount = 2): string {
  return [source, ...text.trim().split(/ |\b\(/, wordCount)].join(' ');
}

function describeNote(node: string, note: TraceLine): PlainSentence {
  const fault = factOf(note, 'call-fault');
  if (fault !== undefined) return { text: callFaultInWords(node, fault), importance: 2, isFault: true };
  const words = firstLineOf(String(note.data));
  const kind = kindOfText('note', factOf(note, 'placed-note')?.text ?? words);
  return { text: `${node}: ${words}`, kind, importance: 2, isNote: true };
}
