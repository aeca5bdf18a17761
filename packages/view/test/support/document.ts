/** Renders components without a browser. There is no layout here, so the slow tests cover that in Chromium. */
import { h, render, type FunctionComponent } from 'preact';
import { act } from 'preact/test-utils';
import { onTestFinished, vi } from 'vitest';
import { recordingContext } from './canvas.ts';

const document = {
  createElement: (tag: string) => new PageNode(tag),
  createElementNS: (_namespace: string, tag: string) => new PageNode(tag),
  createTextNode: (data: string) => Object.assign(new PageNode('#text'), { data }),
};

const BLOCKS = /^(?:h\d|p|div|pre|li|tr|summary|figure|dt)$/;

export class PageNode {
  readonly ownerDocument = document;
  readonly localName: string;
  readonly childNodes: PageNode[] = [];
  readonly values: Record<string, string> = {};
  readonly style = { cssText: '' };
  readonly clientWidth = 1_000;
  readonly clientHeight = 120;
  readonly #listeners = new Map<string, Function>();
  parentNode: PageNode | null = null;
  data = '';
  scrollTop = 0;

  constructor(tag: string) {
    this.localName = tag;
  }

  get nextSibling(): PageNode | null {
    return this.parentNode?.childNodes[this.parentNode.childNodes.indexOf(this) + 1] ?? null;
  }

  insertBefore(child: PageNode, next: PageNode | null): void {
    child.remove();
    this.childNodes.splice(next ? this.childNodes.indexOf(next) : Infinity, 0, child);
    child.parentNode = this;
  }

  remove(): void {
    this.parentNode?.childNodes.splice(this.parentNode.childNodes.indexOf(this), 1);
    this.parentNode = null;
  }

  setAttribute = (name: string, value: unknown): unknown => (this.values[name] = String(value));
  removeAttribute = (name: string): unknown => delete this.values[name];
  addEventListener = (type: string, listener: Function): unknown => this.#listeners.set(type.toLowerCase(), listener);
  getContext = (): unknown => recordingContext();
  getBoundingClientRect = (): object => ({ left: 0, right: 0, top: 0, bottom: 0, width: 0, height: 0 });
  querySelector = (selector: string): PageNode | undefined => this.all(selector.split(' ').at(-1)!)[0];

  /** Returns the elements that match `tag`, `.class` or `[attribute]`. The attribute's value must be true. */
  all(selector: string): PageNode[] {
    return this.childNodes.flatMap((child) => [
      ...(child.#selectors.includes(selector) ? [child] : []),
      ...child.all(selector),
    ]);
  }

  texts(selector: string): string[] {
    return this.all(selector).map(({ lines }) => lines.join(' '));
  }

  /** The visible text, with a line for each block or row. */
  get lines(): string[] {
    return this.#text
      .split('\n')
      .map((line) => line.replaceAll(/ +/g, ' ').trim())
      .filter(Boolean);
  }

  /** Clicks the first matching element that has this text. */
  async click(text: string, selector = 'button'): Promise<void> {
    const target = this.all(selector)[this.texts(selector).findIndex((each) => each.includes(text))]!;
    await act(() => void target.#listeners.get('click')!.call(target, { type: 'click', stopPropagation() {} }));
  }

  get #selectors(): string[] {
    const classes = (this.values['class'] ?? '').split(' ').map((name) => `.${name}`);
    const flags = Object.keys(this.values).filter((name) => this.values[name] === 'true');
    return [this.localName, ...classes, ...flags.map((name) => `[${name}]`)];
  }

  get #text(): string {
    if ('hidden' in this.values) return '';
    if (this.localName === '#text') return String(this.data);
    const parts = this.childNodes.map((child) => child.#text);
    if (this.localName === 'tr') return `\n${parts.join(' | ').replaceAll('\n', ' ')}\n`;
    return BLOCKS.test(this.localName) ? `\n${parts.join('')}\n` : ` ${parts.join('')} `;
  }
}

const frames: (() => void)[] = [];

/** Makes a change, renders it, and runs the next animation frame. */
export async function update(change: () => void): Promise<void> {
  await act(async () => change());
  await act(() => frames.splice(0).forEach((frame) => frame()));
}

/** Renders a component, which stays mounted until the test ends. */
export async function mount<Props extends object>(
  component: FunctionComponent<Props>,
  props: Props,
): Promise<PageNode> {
  const globals = {
    document,
    devicePixelRatio: 1,
    getComputedStyle: () => ({ fontSize: '20px' }),
    requestAnimationFrame: (frame: () => void) => frames.push(frame),
    cancelAnimationFrame() {},
    ResizeObserver: class {
      observe(): void {}
      disconnect(): void {}
    },
  };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  const root = new PageNode('body');
  onTestFinished(async () => {
    await update(() => render(null, root as unknown as Element));
    vi.unstubAllGlobals();
  });
  await update(() => render(h(component, props), root as unknown as Element));
  return root;
}
