/** Finds where line counters belong in compiled code. */
import { parse, type AnyNode, type Function as FunctionNode, type Options, type Program } from 'acorn';
import { full } from 'acorn-walk';

/** A range of code to instrument with a coverage counter. */
export interface Site {
  /**
   * - `statement`: an entry in a statement list.
   * - `branch`: a statement that stands alone, such as the body of `if`.
   * - `expression`: counted when it is evaluated.
   * - `callback`: an expression that is counted when its value is called.
   */
  readonly form: 'statement' | 'branch' | 'expression' | 'callback';
  readonly start: number;
  readonly end: number;
  /** The AST node whose line appears in reports. */
  readonly named: AnyNode;
  /** The kind of error handler, such as `catch`. If omitted, the site counts toward line coverage. */
  readonly handler?: string;
}

/** Statements that do nothing when they are reached. */
const NOT_EXECUTED = /^(?:(?:Block|Empty)Statement|FunctionDeclaration)$/;

/** Matches the start of the statements that the compiler generates for imports and exports. */
const LINKING = /^(?:(?:const \w+ = )?(?:await | +)?__vite_ssr_(?:import|exportAll)__|\w+\(__vite_ssr_exports__)/;
const LINKING_LENGTH = 80;

export function siteOf(form: Site['form'], node: AnyNode): Site {
  return { form, start: node.start, end: node.end, named: node };
}

/** Returns where to insert a counter so that it runs each time the function is called. */
export function entryOf({ body }: FunctionNode): Site {
  if (body.type !== 'BlockStatement') return siteOf('expression', body);
  const start = body.body.findLast(isDirective)?.end ?? body.start + 1;
  return { form: 'statement', start, end: start, named: body };
}

/** Parses a module, leaving out generated import and export statements. Returns undefined if the code is invalid. */
export function parseCompiled(code: string, options: Partial<Options>): Program | undefined {
  try {
    const program = parse(code, { ecmaVersion: 'latest', locations: true, ...options });
    const body = program.body.filter(({ start }) => !LINKING.test(code.slice(start, start + LINKING_LENGTH)));
    return { ...program, body };
  } catch {
    return undefined;
  }
}

/** Returns all statements, plus the expression bodies of arrow functions. */
export function findStatements(program: Program): Site[] {
  const sites: Site[] = [];
  const add = (form: Site['form'], nodes: readonly (AnyNode | null | undefined)[]): void => {
    for (const node of nodes)
      if (node && !NOT_EXECUTED.test(node.type) && !isDirective(node)) sites.push(siteOf(form, node));
  };
  full(program, (node) => {
    if (node.type === 'Program' || node.type === 'BlockStatement' || node.type === 'StaticBlock')
      add('statement', node.body);
    else if (node.type === 'SwitchStatement') for (const { consequent } of node.cases) add('statement', consequent);
    else if (node.type === 'IfStatement') add('branch', [node.consequent, node.alternate]);
    else if (node.type === 'ArrowFunctionExpression') add('expression', [node.body]);
    // Loop bodies. Labeled statements are skipped, because nothing can come between a label and its loop.
    else if (node.type.endsWith('Statement') && node.type !== 'LabeledStatement' && 'body' in node)
      add('branch', [node.body as AnyNode]);
  });
  return sites;
}

/** Whether a statement is a directive such as `'use strict'`, which has to stay at the top. */
function isDirective(node: AnyNode): boolean {
  return node.type === 'ExpressionStatement' && node.directive !== undefined;
}
