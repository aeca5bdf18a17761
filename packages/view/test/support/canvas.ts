/** A fake canvas that records what is drawn on it. Each character is five pixels wide. */
import type { PageColors } from '../../src/page/palette.ts';

/** A palette that maps each color to its own name. */
export const PALETTE = new Proxy({}, { get: (_target, name) => name }) as PageColors;

const point = (...numbers: number[]): string => numbers.map((number) => Number(number.toFixed(1))).join();
const box = (x: number, y: number, width: number, height: number): string =>
  `box ${point(x, y)} to ${point(x + width, y + height)}`;

/** Adds a line to `shapes` for each shape, such as `accent box 10,0 to 20,5`. */
export function recordingContext(shapes: string[] = []): CanvasRenderingContext2D {
  let path: string[] = [];
  let dash: number[] = [];
  const fill = (shape: string): unknown =>
    shapes.push(`${g.fillStyle}${g.globalAlpha === 1 ? '' : ` ${point(100 * g.globalAlpha)}%`} ${shape}`);
  const g = {
    fillStyle: '',
    strokeStyle: '',
    textAlign: '',
    lineWidth: 1,
    globalAlpha: 1,
    setTransform() {},
    clearRect: () => shapes.splice(0),
    beginPath: () => (path = []),
    setLineDash: (pattern: number[]) => (dash = pattern),
    moveTo: (x: number, y: number) => path.push(point(x, y)),
    lineTo: (x: number, y: number) => path.push(point(x, y)),
    arc: (x: number, y: number, radius: number) => path.push(`circle ${point(x, y)} radius ${radius}`),
    rect: (...bounds: Parameters<typeof box>) => path.push(box(...bounds)),
    roundRect: (...bounds: Parameters<typeof box>) => path.push(box(...bounds)),
    fillRect: (...bounds: Parameters<typeof box>) => fill(box(...bounds)),
    fillText: (text: string, x: number, y: number): unknown => fill(`text '${text}' ${g.textAlign} ${point(x, y)}`),
    fill: () => path.length > 0 && fill(path.join(' ')),
    stroke: (): unknown =>
      shapes.push(`${g.strokeStyle} ${g.lineWidth}px ${dash.length > 0 ? 'dashes' : 'line'} ${path.join(' ')}`),
    measureText: (text: string) => ({ width: 5 * text.length }),
  };
  return g as unknown as CanvasRenderingContext2D;
}

export function shapesOf(paint: (g: CanvasRenderingContext2D) => void): string[] {
  const shapes: string[] = [];
  paint(recordingContext(shapes));
  return shapes;
}
