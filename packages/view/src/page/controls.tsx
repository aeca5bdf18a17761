/** Small components that several parts of the page share. */
import type { ComponentChildren, JSX } from 'preact';

interface SwitchProps {
  readonly look: 'switch' | 'choices';
  readonly label: string;
  readonly options: readonly ComponentChildren[];
  readonly chosen: number;
  readonly onChoose: (position: number) => void;
  readonly children?: ComponentChildren;
}

/** A row of buttons, one of which is pressed. */
export function Switch({ look, label, options, chosen, onChoose, children }: SwitchProps): JSX.Element {
  return (
    <div class={look} role="group" aria-label={label}>
      {options.map((option, position) => (
        <button key={position} type="button" aria-pressed={position === chosen} onClick={() => onChoose(position)}>
          {option}
        </button>
      ))}
      {children}
    </div>
  );
}

/** A button that looks like a link. */
export function Link(props: { onClick: () => void; title?: string; children: ComponentChildren }): JSX.Element {
  return <button type="button" class="link" {...props} />;
}

/** A list item that can be clicked. */
export function ListButton(props: { onClick: () => void; children: ComponentChildren }): JSX.Element {
  return (
    <li>
      <button type="button" {...props} />
    </li>
  );
}

/** Shows its children under a heading, or nothing if there are none. */
export function Titled({ title, children }: { title: string; children: ComponentChildren }): ComponentChildren {
  return children && [<h3 key="title">{title}</h3>, children];
}

/** Replaces the parts of `text` that match. `pattern` must have exactly one group, around the whole match. */
export function replaceMatches(text: string, pattern: RegExp, draw: (match: string) => JSX.Element): ComponentChildren {
  return text.split(pattern).map((part, at) => (at % 2 === 0 ? part : draw(part)));
}

/** Renders text in which references such as `#12` are links to their events. */
export function withEventLinks(text: string, goTo: (index: number) => void): ComponentChildren {
  return replaceMatches(text, /(#\d+)/, (reference) => {
    const follow = (click: MouseEvent): void => {
      click.stopPropagation();
      goTo(Number(reference.slice(1)));
    };
    return (
      <span class="link" onClick={follow}>
        {reference}
      </span>
    );
  });
}

/** Renders text with the search terms highlighted. */
export function Marked({ text, words }: { text: string; words: readonly string[] }): ComponentChildren {
  if (words.length === 0) return text;
  const pattern = new RegExp(`(${words.map((word) => word.replaceAll(/\W/g, '\\$&')).join('|')})`, 'i');
  return replaceMatches(text, pattern, (word) => <mark>{word}</mark>);
}
