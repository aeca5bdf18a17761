/** Fits an event's sentences into a report's two lines, or into a diagram's row. */
import type { StoryLineParts } from '@barksim/sim-core';
import { cutAtBorders } from '../rendering/short-values.ts';
import { inWords, predicateOf } from './run-event.ts';

/** Matches the arrow before a result, or a source location. These are never cut. */
const KEPT = /( -> | \(?[^\s"]+\.\w+:\d+\b\)?)/;
const MIN_LENGTH = 8;
const MIN_REMARK_LENGTH = 48;
/** How many times as long as the other pieces a remark, or the start of the main sentence, may stay. */
const WEIGHT = 3;

/** Applies a sentence's abbreviations in order, until `fits` accepts it. */
export function abbreviate(sentence: StoryLineParts, fits: (sentence: StoryLineParts) => boolean): StoryLineParts {
  let result = sentence;
  for (const { long, short } of sentence.abbreviations ?? []) {
    if (fits(result)) break;
    const replace = (text: string): string => text.replace(long, () => short);
    result = { ...result, text: replace(result.text), remarks: (result.remarks ?? []).map(replace).filter(Boolean) };
  }
  return result;
}

/** Joins sentences into one, without repeating the node's name. */
export function joinSentences(sentences: readonly StoryLineParts[]): string {
  const texts = sentences.map((each, at) =>
    at > 0 && each.node === sentences[0]!.node ? { ...each, text: predicateOf(each).replace(/^:? /, '') } : each,
  );
  return texts.map(inWords).join('; ');
}

/**
 * Joins sentences and shortens them until `fits` accepts the result. Abbreviates them first, and then cuts the longest
 * pieces. The result is still too long if the source locations and remarks alone don't fit.
 */
export function shortenSentences(whole: readonly StoryLineParts[], fits: (text: string) => boolean): string {
  const sentences = [...whole];
  for (const [at, each] of whole.entries())
    sentences[at] = abbreviate(each, (shorter) => fits(joinSentences(sentences.with(at, shorter))));
  const [main] = byImportance(sentences);
  let text = joinSentences(sentences);
  for (let length = text.length; length >= MIN_LENGTH && !fits(text); length -= 1)
    text = joinSentences(
      sentences.map((each) => ({
        ...each,
        text: cutPieces(each.text, length, each === main ? WEIGHT * length : length),
        remarks: (each.remarks ?? []).map((remark) => cutPieces(remark, Math.max(WEIGHT * length, MIN_REMARK_LENGTH))),
      })),
    );
  return text;
}

/** Sorts sentences so that the main one comes first. */
export function byImportance<Line extends StoryLineParts>(sentences: readonly Line[]): Line[] {
  return sentences.toSorted((a, b) => (b.importance ?? 0) - (a.importance ?? 0));
}

/** Cuts the text between arrows and source locations to `length`. The first piece is cut to `firstLength`. */
function cutPieces(text: string, length: number, firstLength = length): string {
  const cut = (piece: string, at: number): string => cutAtBorders(piece, 0, at === 0 ? firstLength : length);
  return text
    .split(KEPT)
    .map((piece, at) => (at % 2 === 0 ? cut(piece, at) : piece))
    .join('');
}
