import { useSignal, type ReadonlySignal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { ListSize } from './lane-layout.ts';

/** Tracks an element's size and the root font size, in pixels. */
export function useSize(element: RefObject<HTMLElement | null>): ReadonlySignal<ListSize> {
  const size = useSignal({ width: 0, height: 0, rem: 16 });
  useLayoutEffect(() => {
    const observed = element.current!;
    const update = (): void => {
      const rem = parseFloat(getComputedStyle(document.documentElement).fontSize);
      size.value = { width: observed.clientWidth, height: observed.clientHeight, rem };
    };
    const observer = new ResizeObserver(update);
    observer.observe(observed);
    update();
    return () => observer.disconnect();
  }, []);
  return size;
}
