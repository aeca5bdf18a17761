/** Computes how many lines a text takes, without layout. Remembers the widths of words, because they repeat. */

export class TextMeasure {
  readonly #context: CanvasRenderingContext2D;
  readonly #widths = new Map<string, number>();
  readonly #spaceWidth: number;

  constructor(font: string) {
    this.#context = document.createElement('canvas').getContext('2d')!;
    this.#context.font = font;
    this.#spaceWidth = this.#context.measureText(' ').width;
  }

  countLines(text: string, width: number): number {
    return text.split('\n').reduce((count, line) => count + this.#countWrapped(line, width), 0);
  }

  #countWrapped(line: string, width: number): number {
    let count = 1;
    let used = 0;
    for (const word of line.split(' ')) {
      const needed = this.widthOf(word);
      if (used > 0 && used + this.#spaceWidth + needed > width) {
        count += 1;
        used = 0;
      }
      used += (used > 0 ? this.#spaceWidth : 0) + needed;
      // A word that is longer than the line is broken. Its lines are not quite full.
      for (; used > width && width > 0; used -= width * 0.95) count += 1;
    }
    return count;
  }

  widthOf(word: string): number {
    let width = this.#widths.get(word);
    if (width === undefined) {
      width = this.#context.measureText(word).width;
      this.#widths.set(word, width);
    }
    return width;
  }
}
