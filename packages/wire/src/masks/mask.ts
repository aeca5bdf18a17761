/**
 * The one masker of barksim. A mask has one `*` for each character. A recording has stand-ins instead.
 *
 * The origin of a value decides first: a private value is always masked, and a public one never. Any other credential is
 * found by its place, such as a header, a URL or a column, and is then masked wherever else it occurs.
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

/** For values of columns, among which are ordinary words. */
const MIN_COLUMN_VALUE_LENGTH = 6;

function withStars(text: string, spans: readonly Span[]): string {
  const found = spans.map((span) => ({ span }));
  return replaceSpans(text, found, (length) => '*'.repeat(length));
}

/** The credentials of one run or recording. */
export class Mask {
  /** The live environment of each process, and its content when it was last searched. */
  readonly #environments = new Map<string, { readonly variables: Variables; searched: string }>();
  /** The credentials besides the private values. Undefined until something is masked, which most runs never do. */
  #known: KnownValues | undefined;
  /** The values of columns, and those seen in the place of a credential. All executions of a run share them. */
  readonly #learned: Set<string>;
  #knownCount = 0;

  /** With the `learned` of an earlier execution, a value is also masked before the event that shows it to be secret. */
  constructor(learned = new Set<string>()) {
    this.#learned = learned;
  }

  /** Masks the secret values of these variables from now on, also those that the process sets later. */
  watch(node: string, variables: Variables): void {
    this.#environments.set(node, { variables, searched: '' });
  }

  /** Masks a credential from now on, wherever it occurs. Ignores short, common and public values. */
  add(value: string): void {
    if (value.length >= MIN_COLUMN_VALUE_LENGTH && this.#mayBeSecret(value)) this.#learned.add(value);
  }

  /** Finds credentials by their place in what a program sends or prints. Masks them from now on, wherever they occur. */
  search(text: string): void {
    for (const value of findValues(text)) this.add(value);
  }

  /** Takes up what the environments and the learned values have gained. Call this before masking. */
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

  /** `isOpen`: the text may continue elsewhere. */
  maskText(text: string, isOpen = false): string {
    if (text.length < MIN_VALUE_LENGTH) return text;
    const values = this.#findValues(text, isOpen ? 'open' : 'cut').map(({ span }) => span);
    // A password such as `email-server-password` starts with the name of a node.
    const spans = [
      ...findPlaces(text),
      ...findTokens(text),
      ...values.filter((span) => !this.#environments.has(text.slice(...span))),
    ];
    if (spans.length === 0) return text;
    return withStars(
      text,
      spans.filter((span) => !isPublic(text.slice(...span))),
    );
  }

  isSecretField(name: string): boolean {
    return isSecretField(name);
  }

  /** The value of a secret field is also masked elsewhere from now on, unless the name is a guess. */
  maskField(name: string, value: string, isGuess = false): string {
    if (!isSecretField(name) || isTrivial(value) || isPublic(value)) return this.maskText(value);
    const span = spanOf(value);
    if (!isGuess) for (const part of valuesIn(value.slice(...span))) this.add(part);
    return withStars(value, [span]);
  }

  /** Returns undefined unless all items of this field are credentials. Node.js has a list for the header `set-cookie`. */
  maskList(name: string, items: readonly unknown[]): string[] | undefined {
    return name === 'set-cookie' ? items.map((item) => '*'.repeat(String(item).length)) : undefined;
  }

  /** Masks a string that is any part of a known credential. Ignores short, common and public ones. */
  maskPiece(piece: string): string {
    if (piece.length < MIN_COLUMN_VALUE_LENGTH || !this.#mayBeSecret(piece)) return piece;
    return privateValues().known.hasPiece(piece) || this.#known?.hasPiece(piece) ? '*'.repeat(piece.length) : piece;
  }

  hasPrivateValue(text: string): boolean {
    return maskPrivateValues(text) !== text;
  }

  /** Replaces the private and the added values. Other credentials stay, because a replay follows them. */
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

/** Masks what can be found without a run: private values, and credentials in their usual places. */
export function maskText(text: string): string {
  return new Mask().maskText(text);
}

/** Returns the value of an environment variable, with its credentials masked. */
export function maskVariable(name: string, value: string): string {
  const spans = findInVariable(name, value).filter((span) => !isPublic(value.slice(...span)));
  return withStars(value, [
    ...spans,
    ...privateValues()
      .known.find(value, 'whole')
      .map(({ span }) => span),
  ]);
}

/** Masks the private values in a finished text of any format. Leaves out numbers, because their masks would break JSON. */
export function maskPrivateValues(text: string): string {
  const spans = privateValues()
    .known.find(text, 'whole')
    .map(({ span }) => span);
  return withStars(
    text,
    spans.filter((span) => !/^\d+(\.\d+)?$/.test(text.slice(...span))),
  );
}
