/**
 * Instruments compiled code for the line debugger. It inserts a `StopTracker` call before each line, and wherever a
 * function starts, suspends or returns. Like coverage counters, these preserve line numbers and are hidden from the
 * program.
 *
 * Node's module hooks load this module on its own, so it only imports small files from this package.
 */
import type { AnyNode, Function as FunctionNode, Program } from 'acorn';
import { fullAncestor } from 'acorn-walk';
import { applyWraps, type Wrap } from '../instrumentation/wraps.ts';
import { mark } from './add-counters.ts';
import type { Locate, Place } from './own-sources.ts';
import { findReadSites } from './read-sites.ts';
import { entryOf, findStatements, parseCompiled, type Site } from './sites.ts';

export { followMaps, readSourceMap, type Locate } from './own-sources.ts';

/** The global variable through which instrumented code accesses the debugger's `StopTracker`. */
export const TRACKER = '__barksim_lines__';
/** The local variable for the result of `StopTracker.enter`. The debugger recognizes the user's frames by it. */
const CALL = '__barksim_call__';

export interface StopTracker<Call = any> {
  addModule(module: StoppingModule): void;
  enter(file: string, functionName: string, firstLine: number, lastLine: number): Call;
  /** Called just before a source line executes. */
  reach(call: Call, line: number): void;
  /** Reports a value that the line read, and returns it. Only called if `tracksReads` is set. */
  read<Value>(call: Call, site: { id: number; line: number; label: string; isCondition: boolean }, value: Value): Value;
  /** Called when a function returns, or suspends at `await` or `yield`. Returns `value` unchanged. */
  leave<Value>(call: Call, value?: Value): Value | undefined;
  /** Called when a function resumes after `await` or `yield`. Returns `value` unchanged. */
  resume<Value>(call: Call, value: Value): Value;
}

export interface StoppingModule {
  /** The 1-based line range of each statement that the debugger can stop at, keyed by absolute path. */
  readonly statements: Readonly<Record<string, readonly (readonly [first: number, last: number])[]>>;
  /** The identifiers that compilation renamed in each source file, keyed by absolute path. */
  readonly compiledNames: Readonly<Record<string, CompiledNames>>;
}

/** Maps a module's identifiers, such as imports, to the expressions that a compiler or bundler replaced them with. */
export type CompiledNames = Readonly<Record<string, string>>;

export interface StopOptions {
  readonly sourceType: 'module' | 'commonjs';
  /** Maps compiled code to its source. Must return absolute paths. */
  readonly locate: Locate;
  /**
   * Whether to let the debugger stop in top-level code, which is only useful if the module is evaluated during a run.
   */
  readonly stopsAtTopLevel: boolean;
  /**
   * Whether to call `StopTracker.read` with each condition and value that a line evaluates. This has two drawbacks:
   * V8's inspector may not see unused variables, and the inserted calls alter error messages that quote code, such as
   * `list.add is not a function`.
   */
  readonly tracksReads?: boolean;
  readonly compiledNamesOf?: (file: string) => CompiledNames;
}

type Body = FunctionNode | Program;

/** Statements that can't contain other statements, except inside nested functions. */
const SIMPLE = /^(?:(?:Expression|Return|Throw)Statement|VariableDeclaration)$/;
const LOOP = /^(?:For(?:In|Of)?|While|DoWhile)Statement$/;
const WAITING = /^(?:(?:Await|Yield)Expression|ForOfStatement)$/;

const isBody = ({ type }: AnyNode): boolean => type === 'Program' || type.includes('Function');

/**
 * Instruments a module so that the debugger can stop at each line. Returns the code unchanged if it can't be parsed.
 */
export function addLineStops(code: string, options: StopOptions): string {
  const program = parseCompiled(code, { sourceType: options.sourceType, preserveParens: true });
  return program === undefined ? code : new StopWriter(code, options).write(program);
}

class StopWriter {
  readonly #code: string;
  readonly #options: StopOptions;
  readonly #wraps: Wrap[] = [];
  readonly #statements: Record<string, [number, number][]> = {};
  readonly #parents = new Map<AnyNode, AnyNode | undefined>();
  /** Function and `var` declarations, keyed by name. */
  readonly #hoisted = new Map<string, AnyNode[]>();

  constructor(code: string, options: StopOptions) {
    this.#code = code;
    this.#options = options;
  }

  write(program: Program): string {
    fullAncestor(program, (node, _state, ancestors) => {
      // The walk may visit a node as several types.
      this.#parents.set(node as AnyNode, ancestors.findLast((each) => each !== node) as AnyNode | undefined);
    });
    for (const node of this.#parents.keys()) this.#noteHoisted(node);
    const sites = Map.groupBy(findStatements(program), (site) => this.#bodyAround(site.named));
    if (!this.#options.stopsAtTopLevel) sites.delete(program);
    for (const node of this.#parents.keys())
      if (node.type === 'FunctionDeclaration' && this.#isRedeclared(node)) sites.delete(this.#bodyAround(node));
    const stops = new Map([...sites].map(([body, own]) => [body, this.#addStops(own)]));
    const files = new Map([...stops].map(([body, places]) => [body, places[0]?.file]));
    for (const node of this.#parents.keys())
      if (WAITING.test(node.type) && files.get(this.#bodyAround(node)) !== undefined) this.#addWaiting(node);
    for (const [body, places] of stops) if (places.length > 0) this.#addCall(body as Body, places);
    if (this.#wraps.length === 0) return this.#code;
    const names = Object.keys(this.#statements).map((file) => [file, this.#compiledNamesOf(file)]);
    const module: StoppingModule = { statements: this.#statements, compiledNames: Object.fromEntries(names) };
    const start = startOf(program);
    this.#wrap({ start, end: start }, '', `;${TRACKER}.addModule(${literalOf(module)});`);
    const reads = this.#options.tracksReads ? this.#wrapReads(files) : [];
    return applyWraps(this.#code, [...reads, ...this.#wraps]);
  }

  /**
   * Wraps each condition, and each expression that reads a value, in a `StopTracker.read` call. `files` maps each
   * instrumented function body to its source file.
   */
  #wrapReads(files: ReadonlyMap<AnyNode, string | undefined>): Wrap[] {
    const sites = [...this.#parents.keys()].flatMap((parent) => findReadSites(parent, this.#code));
    return sites.flatMap(({ node, ...site }, id) => {
      const body = this.#bodyAround(node);
      const isParameter = 'params' in body && node.start < body.body.start;
      const place = isParameter || files.get(body) === undefined ? undefined : this.#placeOf(node, 'start');
      if (place === undefined || place.file !== files.get(body)) return [];
      return this.#wrapOf(node, `${TRACKER}.read(${CALL},${literalOf({ id, line: place.line + 1, ...site })},(`, '))');
    });
  }

  #compiledNamesOf(file: string): CompiledNames {
    return this.#options.compiledNamesOf?.(file) ?? {};
  }

  #bodyAround(node: AnyNode): AnyNode {
    const parent = this.#parents.get(node)!;
    return isBody(parent) ? parent : this.#bodyAround(parent);
  }

  /** Whether the name is declared twice. That is legal in a function body, but not once we wrap it in a `try` block. */
  #isRedeclared(declaration: Extract<AnyNode, { type: 'FunctionDeclaration' }>): boolean {
    const block = this.#parents.get(declaration)!;
    const owner = this.#parents.get(block);
    if (block.type !== 'BlockStatement' || !isBody(owner!)) return false;
    const others = this.#hoisted.get(declaration.id!.name) ?? [];
    return others.some((other) => other !== declaration && this.#bodyAround(other) === owner);
  }

  #noteHoisted(node: AnyNode): void {
    const declared = node.type === 'VariableDeclaration' && node.kind === 'var' ? node.declarations : [];
    for (const { id } of node.type === 'FunctionDeclaration' ? [node] : declared)
      if (id?.type === 'Identifier') this.#hoisted.getOrInsert(id.name, []).push(node);
  }

  #wrap({ start, end }: Pick<Wrap, 'start' | 'end'>, before: string, after = ''): void {
    this.#wraps.push({ start, end, before: mark(before), after: mark(after) });
  }

  #placeOf({ loc }: AnyNode, side: 'start' | 'end'): Place | undefined {
    const { line, column } = loc![side];
    return this.#options.locate(line - 1, side === 'start' ? column : column - 1);
  }

  /**
   * Adds the debugger stops for one function body and returns their source locations, which are all in the same file.
   */
  #addStops(sites: readonly Site[]): Place[] {
    const places: Place[] = [];
    for (const site of sites.toSorted((one, other) => one.start - other.start)) {
      const { named, form } = site;
      const last = places.at(-1);
      const place = this.#placeOf(named, 'start');
      if (place === undefined || place.file !== (last ?? place).file) continue;
      if (place.line === last?.line && !this.#startsIteration(named)) continue;
      places.push(place);
      const end = form === 'expression' || SIMPLE.test(named.type) ? this.#placeOf(named, 'end') : undefined;
      const stop = this.#stopAt(place, end);
      if (form === 'statement') this.#wrap(site, `;${stop};`);
      else if (form === 'branch') this.#wrap(site, `{${stop};`, '}');
      else this.#wrap(site, `(${stop},`, ')');
    }
    return places;
  }

  #startsIteration(node: AnyNode): boolean {
    const parent = this.#parents.get(node)!;
    if (parent.type === 'BlockStatement' && parent.body[0] === node) return this.#startsIteration(parent);
    return LOOP.test(parent.type);
  }

  /**
   * Returns the code for a debugger stop. The `eval` never runs, but it keeps V8 from optimizing unused variables away.
   */
  #stopAt({ file, line }: Place, end?: Place): string {
    (this.#statements[file] ??= []).push([line + 1, Math.max(line, end?.line ?? 0) + 1]);
    return `${TRACKER}.reach(${CALL},${line + 1})${this.#options.tracksReads ? '' : '&&eval("")'}`;
  }

  #addWaiting(node: AnyNode): void {
    const leave = `${TRACKER}.leave(${CALL}`;
    if (node.type === 'AwaitExpression' || node.type === 'YieldExpression') {
      if (node.argument) this.#wrap(node.argument, ` ${leave},`, ')');
      this.#wrapInside(node, `${TRACKER}.resume(${CALL},`, node.argument ? ')' : ` ${leave}))`);
    } else if (node.type === 'ForOfStatement' && node.await) {
      this.#wrap(node.right, ` ${leave},`, ')');
      this.#wrap(node.body, 'try{', `}finally{${leave})}`);
    }
  }

  /** Like `#wrap`, but nests inside any statement-level wrapper that covers the same range. */
  #wrapInside(node: AnyNode, before: string, after: string): void {
    this.#wraps.unshift(this.#wrapOf(node, before, after));
  }

  #wrapOf(node: AnyNode, before: string, after: string): Wrap {
    // Without a space, a division operator followed by the marker would start a line comment.
    const gap = this.#code[node.start - 1] === '/' ? ' ' : '';
    return { start: node.start, end: node.end, before: gap + mark(before), after: mark(after) };
  }

  #addCall(body: Body, stops: readonly Place[]): void {
    const { file } = stops[0]!;
    const compiled = body.type === 'Program' ? '(top level)' : this.#nameOf(body as AnyNode);
    const [name = compiled] = Object.entries(this.#compiledNamesOf(file)).find(([, each]) => each === compiled) ?? [];
    const lines = this.#linesOf(body, stops);
    const enter = `const ${CALL}=${TRACKER}.enter(${literalOf(file)},${literalOf(name)},${lines.join()});`;
    const leave = `${TRACKER}.leave(${CALL})`;
    if (body.type === 'Program') {
      const program = body as Program;
      return this.#wrap({ start: startOf(program), end: program.body.at(-1)!.end }, `;${enter}`, `;${leave};`);
    }
    const block = (body as FunctionNode).body;
    if (block.type !== 'BlockStatement') return this.#wrap(block, `{${enter}try{return `, `}finally{${leave}}}`);
    // A final stop at the closing brace lets the user see the effect of the last line.
    const last = block.body.at(-1)!;
    const brace = /^(?:Return|Throw)/.test(last.type) ? undefined : this.#placeOf(block, 'end');
    const isOwnLine = brace?.file === file && brace.line > (this.#placeOf(last, 'end')?.line ?? Infinity);
    const stop = isOwnLine ? `;${this.#stopAt(brace)}` : '';
    const range = { start: entryOf(body as FunctionNode).start, end: block.end - 1 };
    this.#wrap(range, `;${enter}try{`, `${stop}}finally{${leave}}`);
  }

  /**
   * Returns a function's first and last source lines. The source map may have no entry for the function's start or end,
   * so the lines of its statements count too.
   */
  #linesOf(body: Body, stops: readonly Place[]): [first: number, last: number] {
    const ends = [this.#placeOf(body as AnyNode, 'start'), this.#placeOf(body as AnyNode, 'end')];
    const lines = [...ends, ...stops].flatMap((place) => (place?.file === stops[0]!.file ? place.line + 1 : []));
    return [Math.min(...lines), Math.max(...lines)];
  }

  #nameOf(node: AnyNode): string {
    const parent = this.#parents.get(node)!;
    const textOf = ({ start, end }: AnyNode): string => this.#code.slice(start, end);
    if ('id' in node && node.id?.type === 'Identifier') return node.id.name;
    switch (parent.type) {
      case 'MethodDefinition':
      case 'PropertyDefinition':
        return `${this.#nameOf(this.#parents.get(this.#parents.get(parent)!)!)}.${textOf(parent.key)}`;
      case 'Property':
        return parent.key.type === 'Literal' ? String(parent.key.value) : textOf(parent.key);
      case 'VariableDeclarator':
        return textOf(parent.id);
      case 'AssignmentExpression':
        return lastNameOf(textOf(parent.left));
      case 'CallExpression':
      case 'NewExpression': {
        const [first] = parent.arguments;
        const text = first?.type === 'Literal' && typeof first.value === 'string' ? `('${first.value}')` : '';
        return `${lastNameOf(textOf(parent.callee))}${text} callback`;
      }
      default:
        return '(anonymous)';
    }
  }
}

/** Returns the position after the directives, such as `'use strict'`. */
function startOf({ body }: Program): number {
  return body.findLast((node) => 'directive' in node && node.directive !== undefined)?.end ?? body[0]!.start;
}

function lastNameOf(expression: string): string {
  return /([\w$#]+)\)*$/.exec(expression)?.[1] ?? '(anonymous)';
}

/** Serializes a value as a one-line literal. Escapes `*`, so that it can't imitate the comments that `mark` adds. */
function literalOf(value: unknown): string {
  return JSON.stringify(value).replaceAll('*', String.raw`\x2a`);
}
