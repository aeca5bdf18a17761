/** Extracts ids such as `job1` from a violation's message, and finds the calls and log lines that contain them. */
import type { ReportedViolation } from '@barksim/sim-core';
import { hasSubject } from '../../model/trace-facts.ts';
import { nameOf } from '../../rendering/file-text.ts';
import { excerptChange } from './excerpts.ts';
import { isCall, lostFilesOf, type CallFact, type Fact } from './facts.ts';

const WORD = /[\p{L}\p{N}](?:[\p{L}\p{N}_-]|\.(?=[\p{L}\p{N}]))*/gu;
/** Matches text to skip when looking for ids and data values: stack frames, durations, JSON keys and status codes. */
const NO_VALUE =
  /(?<![^()\s])[^()\s]+\.[cm]?[jt]sx?(?::\d+)+|\b\d+(?:\.\d+)?(?:m?s|m)\b|"[^"\s]*[a-z]":|\bstatus \d{3}\b/g;

/** Whether a word looks like an id, meaning that it has at least three characters and includes a digit. */
export const isIdentifier = (word: string): boolean => word.length >= 3 && /\d/.test(word);

export function wordsIn(text: string): string[] {
  return text.replaceAll(NO_VALUE, ' ').match(WORD) ?? [];
}

export function valuesIn(text: string): string[] {
  return [...new Set(wordsIn(text).filter(isIdentifier))];
}

/** Returns the ids in a violation's message. Falls back to its numbers, unless it's about a specific call or query. */
export function findReportedValues(violation: ReportedViolation, nodeNames: readonly string[]): string[] {
  const { seen } = violation;
  const identifiers = valuesIn(seen).filter((value) => !nodeNames.includes(value));
  if (identifiers.length > 0 || hasSubject(violation)) return identifiers;
  return [...new Set(wordsIn(seen).filter((word) => /^\d+$/.test(word)))];
}

export function carries(fact: Fact, value: string): boolean {
  return has(sentBy(fact), value) || has(resultOf(fact), value);
}

export function sends(fact: Fact, value: string): boolean {
  return has(sentBy(fact), value);
}

/** Returns the values that first appeared in this call's reply, such as a token. */
export function valuesBegunBy(fact: CallFact, facts: readonly Fact[]): string[] {
  const earlier = facts.filter((other) => isCall(other) && other.at.order < fact.at.order);
  return valuesIn(resultOf(fact)).filter(
    (value) => !sends(fact, value) && !earlier.some((other) => carries(other, value)),
  );
}

/** Whether `value` appears in the text as a whole word. */
export function has(text: string, value: string): boolean {
  return text.includes(value) && wordsIn(text).includes(value);
}

function sentBy(fact: Fact): string {
  switch (fact.kind) {
    case 'call': {
      const { title, request, dataStart } = fact.call;
      return dataStart === undefined ? `${title} ${request.body}` : request.body.slice(dataStart);
    }
    case 'statement':
      return 'batch' in fact.step ? (fact.step.batch?.sql ?? '') : '';
    case 'life':
      return lostFilesOf(fact)
        .flatMap((file) => [nameOf(file.path), ...excerptChange(file)])
        .join(' ');
    case 'fault':
    case 'step':
      return '';
    default:
      return fact.text;
  }
}

function resultOf(fact: Fact): string {
  if (isCall(fact)) return (fact.end && fact.call.end!.reply?.body) ?? '';
  return fact.kind === 'statement' && fact.step.type === 'statement' ? fact.step.result : '';
}
