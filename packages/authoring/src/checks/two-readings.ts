/**
 * A fault can stop a state machine mid-handler, and no state is then right for that node: the last one is half updated,
 * and the one before it doesn't match the messages that the handler has sent. So a condition that reads such a state
 * gets two readings. The strict one abandons those calls, and the lenient one sees the state as it is. Each keeps its
 * own `memory` from then on. A failure is only certain if both fail.
 */
import { copyData, SKIP_CHECK, type NodeId } from '@barksim/sim-core';
import type { Finding, Moment } from './property.ts';

type Memory = Moment['memory'];
type Evaluate = (node: NodeId, memory: Memory) => Finding | undefined;

export class TwoReadings {
  /** `lenient` is absent until a call has read a half-updated state. */
  memories: { readonly strict: Memory; lenient?: Memory } = { strict: new Map() };
  readonly #evaluate: Evaluate;
  readonly #onDoubt: (finding: Finding) => void;
  #isLenient = false;

  /** `onDoubt` receives a failure of only one reading. */
  constructor(evaluate: Evaluate, onDoubt: (finding: Finding) => void) {
    this.#evaluate = evaluate;
    this.#onDoubt = onDoubt;
  }

  /** Call this when the condition is about to read a half-updated state. */
  onInterruptedRead(): void {
    if (!this.#isLenient) throw SKIP_CHECK;
  }

  /** Evaluates the condition after an event on `node`. Returns its failure, if that is certain. */
  check(node: NodeId): Finding | undefined {
    const { memories } = this;
    let strict: Finding | undefined;
    try {
      strict = this.#evaluate(node, memories.strict);
      if ((memories.lenient?.size ?? 0) === 0) return strict;
    } catch (error) {
      if (error !== SKIP_CHECK) throw error;
    }
    memories.lenient ??= copyData(memories.strict, 'memory');
    const lenient = this.#readLeniently(node, memories.lenient);
    if (strict !== undefined && lenient !== undefined) return strict;
    const doubtful = strict ?? lenient;
    if (doubtful !== undefined) this.#onDoubt(doubtful);
    return undefined;
  }

  #readLeniently(node: NodeId, memory: Memory): Finding | undefined {
    this.#isLenient = true;
    try {
      return this.#evaluate(node, memory);
    } catch (error) {
      // A half-updated state can make a correct condition crash, or return something invalid.
      return { seen: String(error) };
    } finally {
      this.#isLenient = false;
    }
  }
}
