/** Formats a run as a Mermaid sequence diagram, which GitHub and GitLab render in issues and READMEs. */
import { nodesIn, predicateOf, withoutLosses, type EventSentence } from '../model/run-event.ts';
import { wrapped } from '../rendering/wrapped.ts';
import type { ExportedRun } from './exported-run.ts';

/** Maximum line length in a note. Longer lines would widen the diagram. */
const NOTE_WIDTH = 36;
/** The line width of a note that spans the whole diagram, in characters per node. */
const WIDTH_PER_NODE = 26;

export function toMermaid({ events, failure }: ExportedRun): string {
  const nodes = nodesIn(events, failure.violation.nodes, failure.nodeNames);
  const idOf = (name: string): string => (isWord(name) ? name : `node${nodes.indexOf(name) + 1}`);
  const fullWidth = Math.max(NOTE_WIDTH, nodes.length * WIDTH_PER_NODE);
  const everyone = [...new Set([nodes[0] as string, nodes.at(-1) as string])].map(idOf).join(',');
  const note = (over: string, text: string, width: number): string => {
    const rows = text.split('; ').flatMap((part) => wrapped(part, width).split('\n'));
    return `  Note over ${over}: ${rows.map(escape).join('<br/>')}`;
  };
  const lines = nodes.map((name) => `  participant ${idOf(name)}${isWord(name) ? '' : ` as ${escape(name)}`}`);
  for (const { index, arrival, isRoutineArrival, sentences, isMinor, losses } of events) {
    if (arrival !== undefined && !isRoutineArrival)
      lines.push(`  ${idOf(arrival.from)}->>${idOf(arrival.to)}: ${escape(arrival.name)}`);
    for (const [node, own] of isMinor ? [] : Map.groupBy(sentences, (sentence) => sentence.node)) {
      const over = node === undefined ? everyone : idOf(node);
      const width = node === undefined ? fullWidth : NOTE_WIDTH;
      lines.push(note(over, `#${index} ${own.map(withoutNode).join('; ')}`, width));
    }
    for (const { from, to, name } of losses) lines.push(`  ${idOf(from)}-x${idOf(to)}: ${escape(name)} (lost)`);
  }
  const { expected, seen } = failure.violation;
  return [
    'sequenceDiagram',
    ...lines,
    '  rect rgba(220, 40, 60, 0.2)',
    note(everyone, `expected: ${expected}; seen: ${seen}`, fullWidth),
    '  end',
    '',
  ].join('\n');
}

/** Strips the node name from a sentence, because the note is already drawn over that node. */
function withoutNode(sentence: EventSentence): string {
  return predicateOf({ ...sentence, text: withoutLosses(sentence) }).replace(/^:? /, '');
}

/** Whether a name is a valid Mermaid participant id. */
function isWord(name: string): boolean {
  return /^[a-z]\w*$/i.test(name) && !/^(?:end|note|loop|alt|opt|par|rect|critical|break|box|over|as)$/i.test(name);
}

/** Escapes characters that are special in Mermaid or HTML. */
function escape(text: string): string {
  return text.replaceAll(/[#;<&]/g, (character) => `#${character.charCodeAt(0)};`);
}
