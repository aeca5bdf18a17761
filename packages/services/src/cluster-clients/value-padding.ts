/**
 * Pads `httpKeyValue` values on the wire, so that stores fill sectors, rotate logs and compact. Histories and messages
 * only contain the short values.
 */
import { SeededStreams, type RandomStream } from '@barksim/sim-core';

/** Matches the values that the client writes, such as `id3x1` for step 3, attempt 1, in a body of any format. */
const VALUES = /id\d+x\d+/g;
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';

/** Picks a run's limit for the size of its values. A third of the runs keep them short, because that is faster. */
export function drawValueBytes(random: RandomStream, maxBytes: number): number {
  return random.pick([0, Math.floor(maxBytes / 16), maxBytes]);
}

export class ValuePadding {
  readonly #minBytes: number;
  readonly #maxBytes: number;
  /** Maps each value sent so far to its padded form. */
  readonly #sent = new Map<string, string>();

  constructor(minBytes: number, maxBytes: number) {
    this.#minBytes = minBytes;
    this.#maxBytes = maxBytes;
  }

  /**
   * Returns a value such as `id3x1..12kfj`: the short value, the total size, and random letters, which reveal a
   * misplaced sector. It only depends on the value and the limits, so removing one step changes no other write.
   *
   * With two dots and a digit, stories still find the short value, and `kindOfLine` ignores the padding.
   */
  pad(value: string): string {
    const random = new SeededStreams(value).stream('padding');
    const bytes = random.int(this.#minBytes, this.#maxBytes);
    const start = `${value}..${bytes}`;
    let padded = start;
    while (padded.length < bytes) padded += LETTERS[random.int(0, LETTERS.length - 1)];
    this.#sent.set(value, padded === start ? value : padded);
    return this.#sent.get(value)!;
  }

  /** Returns the distinct values in a body, without padding. One with wrong padding becomes a value nobody wrote. */
  findValues(body: string): string[] {
    const values = Array.from(body.matchAll(VALUES), ({ 0: value, index }) => {
      const sent = this.#sent.get(value) ?? value;
      let same = 0;
      while (same < sent.length && body[index + same] === sent[same]) same += 1;
      return same === sent.length ? value : `${value} with only the first ${same} of its ${sent.length} bytes intact`;
    });
    return [...new Set(values)];
  }
}
