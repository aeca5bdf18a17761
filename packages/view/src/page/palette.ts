/** Canvas colors and font. The colors are read from the style sheet, so they follow the current theme. */

export const FONT = 'Inter, system-ui, "Segoe UI", "Noto Sans", sans-serif';

const NAMES = ['paper', 'ink', 'soft', 'faint', 'line', 'accent', 'busy', 'bad', 'fault'] as const;
export const SIDE_COLORS = ['side0', 'side1', 'side2'] as const;

export type PageColors = Readonly<Record<(typeof NAMES | typeof SIDE_COLORS)[number], string>>;

export function readPalette(): PageColors {
  // A canvas doesn't understand `light-dark()`, so let an invisible element resolve each color.
  const resolve = (name: string): string => {
    document.head.style.backgroundColor = `var(--${name})`;
    return getComputedStyle(document.head).backgroundColor;
  };
  return Object.fromEntries([...NAMES, ...SIDE_COLORS].map((name) => [name, resolve(name)])) as PageColors;
}

/** Resizes a canvas (in CSS pixels) and returns its context, cleared and scaled to the device pixel ratio. */
export function prepareCanvas(canvas: HTMLCanvasElement, width: number, height: number): CanvasRenderingContext2D {
  const scale = devicePixelRatio;
  const context = canvas.getContext('2d')!;
  const pixelsWide = Math.round(width * scale);
  const pixelsHigh = Math.round(height * scale);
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
