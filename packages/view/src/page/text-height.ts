/** Counts the lines that a string wraps to, without triggering DOM layout. Word widths are cached. */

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
      if (used > 0) used += this.#spaceWidth;
      // A word that is longer than a line breaks at any character.
      for (const part of this.widthOf(word) > width ? word : [word]) {
        const needed = this.widthOf(part);
        if (used > 0 && used + needed > width) {
          count += 1;
          used = 0;
        }
        used += needed;
      }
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
