/** Renders text with the search terms highlighted. */
import type { JSX } from 'preact';

export function Marked({ text, words }: { text: string; words: readonly string[] }): JSX.Element {
  if (words.length === 0) return <>{text}</>;
  const pattern = new RegExp(`(${words.map((word) => word.replaceAll(/\W/g, '\\$&')).join('|')})`, 'i');
  return <>{text.split(pattern).map((part, at) => (at % 2 === 0 ? part : <mark key={at}>{part}</mark>))}</>;
}
