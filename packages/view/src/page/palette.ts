/** The colors and the font of the canvases. They are those of the style sheet, so that both themes work. */

export const FONT = 'Inter, system-ui, "Segoe UI", "Noto Sans", sans-serif';

const NAMES = [
  'paper',
  'ink',
  'soft',
  'faint',
  'line',
  'accent',
  'busy',
  'bad',
  'good',
  'fault',
  'side0',
  'side1',
  'side2',
] as const;

export type PageColors = Readonly<Record<(typeof NAMES)[number], string>>;

export function readPalette(): PageColors {
  const style = getComputedStyle(document.documentElement);
  return Object.fromEntries(NAMES.map((name) => [name, style.getPropertyValue(`--${name}`).trim()])) as PageColors;
}

/** Sets the size of a canvas in CSS pixels. Returns its context, cleared and scaled to the screen. */
export function prepareCanvas(canvas: HTMLCanvasElement, width: number, height: number): CanvasRenderingContext2D {
  const scale = devicePixelRatio;
  const context = canvas.getContext('2d')!;
  const [pixelsWide, pixelsHigh] = [Math.round(width * scale), Math.round(height * scale)];
  if (canvas.width !== pixelsWide || canvas.height !== pixelsHigh) {
    canvas.width = pixelsWide;
    canvas.height = pixelsHigh;
    canvas.style.width = `${width}px`;
    canvas.style.height = `${height}px`;
  }
  context.setTransform(scale, 0, 0, scale, 0, 0);
  context.clearRect(0, 0, width, height);
  return context;
}
