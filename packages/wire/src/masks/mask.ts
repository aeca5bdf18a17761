/**
 * Masks credentials throughout barksim by replacing each character with `*`. Recordings use placeholders instead.
 *
 * Private values (from `.env` or the shell) are always masked, and values from `.env.example` never are. Other secrets
 * are recognized from their context, such as a header, URL or column, and are then masked wherever else they appear.
 * docs/reference/security.md lists what is masked.
 */
import { isSecretField, isTrivial, spanOf, type Span } from '../secret-names.ts';
import {
  KnownValues,
  MIN_VALUE_LENGTH,
  replaceSpans,
  type Match,
  type Occurrence,
  type Secret,
} from './known-values.ts';
import { credentialsIn, isCommon, isPublic, privateValues, type Variables } from './origins.ts';
import { findInVariable, findPlaces, findTokens, findValues, valuesIn } from './places.ts';

/** The minimum length of a credential found in a column or header. Shorter values are often ordinary words. */
const MIN_COLUMN_VALUE_LENGTH = 6;
/** A shorter credential isn't masked in an object's key, because it could match an ordinary field name. */
const MIN_KEY_LENGTH = 8;

function withStars(text: string, spans: readonly Span[]): string {
  const found = spans.map((span) => ({ span }));
  return replaceSpans(text, found, (length) => '*'.repeat(length));
}

/** Tracks and masks the credentials in one run or recording. */
export class Mask {
  /** Each process's live environment, plus a snapshot from the last time it was searched. */
  readonly #environments = new Map<string, { readonly variables: Variables; searched: string }>();
  /** The credentials discovered during the run. Created lazily, because most runs never mask anything. */
  #known: KnownValues | undefined;
  /** Values seen in sensitive columns, headers and so on. The set is shared with later replays of the same run. */
  readonly #learned: Set<string>;
  #knownCount = 0;

  /** For a replay, pass the secrets found during the original run, so that they are masked from the first event. */
  constructor(learned = new Set<string>()) {
    this.#learned = learned;
  }

  /** Starts masking the secrets in a process's environment, including any that the process sets later. */
  watch(node: string, variables: Variables): void {
    this.#environments.set(node, { variables, searched: '' });
  }

  /** Masks a credential from now on, wherever it occurs. Ignores short, common and public values. */
  add(value: string): void {
    if (value.length >= MIN_COLUMN_VALUE_LENGTH && this.#mayBeSecret(value)) this.#learned.add(value);
  }

  /** Scans text that a program sends or prints for credentials, and masks them everywhere from now on. */
  search(text: string): void {
    for (const value of findValues(text)) this.add(value);
  }

  /** Picks up new environment values and newly learned credentials. Call this before masking. */
  refresh(): void {
    const known = (this.#known ??= new KnownValues());
    for (const environment of this.#environments.values()) {
      const content = Object.values(environment.variables).join('\0');
      if (content === environment.searched) continue;
      environment.searched = content;
      for (const [name, text = ''] of Object.entries(environment.variables))
        for (const value of credentialsIn(name, String(text)))
          if (value.length >= MIN_VALUE_LENGTH && this.#mayBeSecret(value)) known.add({ value }, MIN_VALUE_LENGTH);
    }
    if (this.#knownCount === this.#learned.size) return;
    for (const value of [...this.#learned].slice(this.#knownCount)) known.add({ value }, MIN_COLUMN_VALUE_LENGTH);
    this.#knownCount = this.#learned.size;
  }

  /** Masks all credentials in `text`. Set `isOpen` if it is a fragment that may end partway through a credential. */
  maskText(text: string, isOpen = false): string {
    if (text.length < MIN_VALUE_LENGTH) return text;
    const values = this.#findValues(text, isOpen ? 'open' : 'cut').map(({ span }) => span);
    // Keep node names visible, even if a password such as `email-server-password` starts with one.
    const spans = [
      ...findPlaces(text),
      ...findTokens(text),
      ...values.filter((span) => !this.#environments.has(text.slice(...span))),
    ];
    if (spans.length === 0) return text;
    const hidden = spans.filter((span) => !isPublic(text.slice(...span)));
    return withStars(text, hidden);
  }

  /** Masks whole credentials in an object's key, so that the password `response-secret` doesn't hide `response`. */
  maskKey(key: string): string {
    if (key.length < MIN_KEY_LENGTH) return key;
    const spans = [...findPlaces(key), ...findTokens(key), ...this.#findValues(key, 'whole').map(({ span }) => span)];
    const hidden = spans.filter(([from, to]) => to - from >= MIN_KEY_LENGTH && this.#mayBeSecret(key.slice(from, to)));
    return withStars(key, hidden);
  }

  isSecretField(name: string): boolean {
    return isSecretField(name);
  }

  /** Masks a field's value. If the field is sensitive and `isGuess` isn't set, also masks the value elsewhere. */
  maskField(name: string, value: string, isGuess = false): string {
    if (!isSecretField(name) || isTrivial(value) || isPublic(value)) return this.maskText(value);
    const span = spanOf(value);
    if (!isGuess) for (const part of valuesIn(value.slice(...span))) this.add(part);
    return withStars(value, [span]);
  }

  /** Masks every item of `set-cookie`, which Node.js represents as an array. Returns undefined for other fields. */
  maskList(name: string, items: readonly unknown[]): string[] | undefined {
    return name === 'set-cookie' ? items.map((item) => '*'.repeat(String(item).length)) : undefined;
  }

  /** Masks `piece` if it is a substring of a known credential, unless it is short, common or public. */
  maskPiece(piece: string): string {
    if (piece.length < MIN_COLUMN_VALUE_LENGTH || !this.#mayBeSecret(piece)) return piece;
    return privateValues().known.hasPiece(piece) || this.#known?.hasPiece(piece) ? '*'.repeat(piece.length) : piece;
  }

  hasPrivateValue(text: string): boolean {
    return maskPrivateValues(text) !== text;
  }

  /**
   * Replaces secrets from `.env` or the shell, and values passed to `add`, with placeholders. Other credentials, such
   * as session tokens, are kept so that replay can match them to the responses that issued them.
   */
  withStandIns(text: string, standInFor: (secret: Secret) => string): string {
    this.refresh();
    return replaceSpans(text, this.#findValues(text, 'whole'), (_length, { secret }) => standInFor(secret));
  }

  #findValues(text: string, match: Match): Occurrence[] {
    return [...privateValues().known.find(text, match), ...(this.#known?.find(text, match) ?? [])];
  }

  #mayBeSecret(value: string): boolean {
    return !isCommon(value) && !isPublic(value) && !this.#environments.has(value);
  }
}

/** Masks credentials outside a run: secrets from `.env` or the shell, and anything in a recognizable format. */
export function maskText(text: string): string {
  return new Mask().maskText(text);
}

export function maskVariable(name: string, value: string): string {
  const spans = findInVariable(name, value).filter((span) => !isPublic(value.slice(...span)));
  return withStars(value, [...spans, ...findPrivateValues(value)]);
}

/** Masks the value of an option, which may be a variable's value or a whole `NAME=value` assignment. */
export function maskOption(name: string, value: string): string {
  const masked = maskVariable(name, value).replace(
    /^(\w+)=(.*)/s,
    (_assignment, variable: string, text: string) => `${variable}=${maskVariable(variable, text)}`,
  );
  return maskText(masked);
}

/** Masks secrets from `.env` or the shell in any serialized output. Skips numbers, as masking would break JSON. */
export function maskPrivateValues(text: string): string {
  const spans = findPrivateValues(text).filter((span) => !/^\d+(\.\d+)?$/.test(text.slice(...span)));
  return withStars(text, spans);
}

function findPrivateValues(text: string): Span[] {
  const { known } = privateValues();
  return known.find(text, 'whole').map(({ span }) => span);
}
