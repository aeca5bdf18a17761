/** Follows identifiers, such as `job1`, through calls and output, and on to the identifiers that appear with them. */
import { nameOf } from '../../rendering/file-text.ts';
import { excerptChange, excerptContent, shownFilesOf } from './excerpts.ts';
import { isCall, isFileCall, patternOf, type Fact, type LifeFact } from './facts.ts';

const WORD = /[\p{L}\p{N}](?:[\p{L}\p{N}_-]|\.(?=[\p{L}\p{N}]))*/gu;
/** In the texts of a program: the frames of stack traces, durations, the keys of JSON, statuses, and the verb of a request. */
const NO_VALUE =
  /(?<![^()\s])[^()\s]+\.[cm]?[jt]sx?(?::\d+)+|\b\d+(?:\.\d+)?(?:m?s|m)\b|"[^"\s]*[a-z]":|\bstatus \d{3}\b|^[A-Z]+ /g;
/** Numbers of three or more digits, and names with a digit. */
const IDENTIFIER = /^(?=.*\d).{3,}$/;
/** A fact with more identifiers is a list. They are not related to each other. */
const MAX_RELATED = 4;
/** The share of its weight that an identifier passes on. */
const INHERITED = 0.7;
/** A small number or a plain word may be in a fact by chance. */
const WEAK = 0.6;
const IN_LIST = 0.6;
/** A word loses weight if more different facts contain it. */
const FEW_MENTIONS = 8;

function wordsIn(text: string): string[] {
  return text.replaceAll(NO_VALUE, ' ').match(WORD) ?? [];
}

/** Returns the texts in which a fact may have identifiers. */
function textsOf(fact: Fact): string[] {
  switch (fact.kind) {
    case 'call': {
      const { title, request, dataStart, end } = fact.call;
      const sent = dataStart === undefined ? [title, request.body] : [request.body.slice(dataStart)];
      return [...sent, (fact.end && end?.reply?.body) ?? ''];
    }
    case 'fault':
      return [];
    case 'statement': {
      const { step } = fact;
      return ['batch' in step ? step.batch.sql : '', step.type === 'statement' ? step.result : ''];
    }
    case 'life':
      return textsOfLife(fact);
    default:
      // A space, because output does not start with a verb.
      return [` ${fact.text}`];
  }
}

function textsOfLife({ change }: LifeFact): string[] {
  if (!('files' in change)) return change.type === 'disk-error' ? [change.message] : [];
  return shownFilesOf(change).flatMap((file) => [
    nameOf(file.path),
    ...(change.type === 'kept-files' ? [excerptContent(file)] : excerptChange(file).map((text) => text ?? '')),
  ]);
}

/** Equal statements of different transactions are not polling. */
function keyOf(fact: Fact, texts: readonly string[]): string {
  if (fact.kind === 'statement') return patternOf(fact);
  return JSON.stringify([isCall(fact) ? fact.call.title : 'place' in fact && fact.place, texts]);
}

export class Identifiers {
  readonly #words = new Map<Fact, ReadonlySet<string>>();
  /** The different facts that contain a word. Polling counts once. */
  readonly #mentions = new Map<string, Set<string>>();
  readonly #weights = new Map<string, number>();
  readonly #nodeNames: readonly string[];
  /** The statuses of replies that no call has as a value. Output and violations often name them. */
  readonly #statuses: ReadonlySet<string>;
  readonly #ofCalls: ReadonlySet<string>;
  #ofViolation: readonly string[] = [];

  constructor(facts: readonly Fact[], nodeNames: readonly string[]) {
    this.#nodeNames = nodeNames;
    const calls = facts.filter(isCall);
    const statuses = new Set(calls.flatMap(({ call }) => call.end?.statusCode?.toString() ?? []));
    this.#ofCalls = new Set(calls.flatMap(textsOf).flatMap(wordsIn));
    for (const word of this.#ofCalls) statuses.delete(word);
    this.#statuses = statuses;
    for (const fact of facts) {
      const texts = textsOf(fact);
      const words = texts.flatMap(wordsIn).filter((word) => !statuses.has(word));
      // The plain words of a sentence are prose, and those of a call are data.
      const values = new Set(isCall(fact) || fact.kind === 'statement' ? words : words.filter(isName));
      this.#words.set(fact, values);
      // Lists and files repeat what other calls have said.
      const key = isFileCall(fact) || this.#isList(fact) ? '' : keyOf(fact, texts);
      for (const word of values) this.#mentions.set(word, (this.#mentions.get(word) ?? new Set()).add(key));
    }
  }

  /** Follows the words of a violation. */
  followText(text: string): void {
    this.#ofViolation = wordsIn(text).filter((word) => this.#isIdentifier(word));
    for (const word of wordsIn(text).filter((each) => !this.#nodeNames.includes(each)))
      this.#follow(word, this.#isIdentifier(word) ? 1 : WEAK);
    this.#followRelated();
  }

  /** Follows the identifiers of a fact that is known to matter. */
  followFact(fact: Fact, weight: number): void {
    for (const word of this.#relatedIn(fact)) this.#follow(word, weight);
    this.#followRelated();
  }

  /** Returns a number from 0 to 1. */
  weightOf(fact: Fact): number {
    const [best = 0, second = 0] = this.#weightsIn(fact).sort((a, b) => b - a);
    return (best + (1 - best) * second * WEAK) * (this.#isList(fact) ? IN_LIST : 1);
  }

  isAboutViolation(fact: Fact): boolean {
    return this.#ofViolation.some((word) => this.#words.get(fact)?.has(word));
  }

  /** Whether a text has an identifier of the violation. */
  namesSubject(text: string): boolean {
    return wordsIn(text).some((word) => this.#ofViolation.includes(word));
  }

  /** Returns the identifiers of the violation that this fact lacks. Those that no call has may travel in an encoding. */
  findMissing(fact: Fact): string[] {
    return this.#ofViolation.filter((word) => this.#ofCalls.has(word) && !this.#words.get(fact)?.has(word));
  }

  /** The followed words, the most important first. */
  get followed(): string[] {
    return [...this.#weights].sort(([, a], [, b]) => b - a).map(([word]) => word);
  }

  #weightsIn(fact: Fact): number[] {
    return [...(this.#words.get(fact) ?? [])].flatMap((word) => this.#weights.get(word) ?? []);
  }

  #follow(word: string, weight: number): void {
    const mentions = this.#mentions.get(word)?.size;
    if (mentions === undefined) return;
    const rarity = Math.min(1, FEW_MENTIONS / mentions) ** (weight === 1 ? 0.25 : 0.75);
    this.#weights.set(word, Math.max(this.#weights.get(word) ?? 0, weight * rarity));
  }

  #followRelated(): void {
    const leads = [...this.#words.keys()].map((fact) => {
      const related = this.#relatedIn(fact);
      return { related, weight: Math.max(0, ...related.map((word) => this.#weights.get(word) ?? 0)) };
    });
    for (const { related, weight } of leads.filter((lead) => lead.weight > INHERITED))
      for (const word of related) this.#follow(word, weight * INHERITED);
  }

  #relatedIn(fact: Fact): string[] {
    return this.#isList(fact) || isFileCall(fact) ? [] : this.#identifiersIn(fact);
  }

  #isList(fact: Fact): boolean {
    return this.#identifiersIn(fact).length > MAX_RELATED;
  }

  #identifiersIn(fact: Fact): string[] {
    return [...(this.#words.get(fact) ?? [])].filter((word) => this.#isIdentifier(word));
  }

  #isIdentifier(word: string): boolean {
    return IDENTIFIER.test(word) && !this.#nodeNames.includes(word) && !this.#statuses.has(word);
  }
}

/** Whether a word is an identifier or the name of a file. */
function isName(word: string): boolean {
  return IDENTIFIER.test(word) || word.includes('.');
}
