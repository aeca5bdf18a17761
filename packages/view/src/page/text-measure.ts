/** Measures text without triggering DOM layout. */

export class TextMeasure {
  readonly #context: CanvasRenderingContext2D;

  constructor(font: string) {
    this.#context = document.createElement('canvas').getContext('2d')!;
    this.#context.font = font;
  }

  widthOf(text: string): number {
    return this.#context.measureText(text).width;
  }
}
