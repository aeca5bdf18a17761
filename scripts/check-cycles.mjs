// @ts-check
/**
 * Refuses import cycles between the top-level folders of each package's `src`. Imports of types count too. A file directly
 * in `src` counts as a folder of its own, so that no cycle can hide behind one.
 *
 *     node scripts/check-cycles.mjs [PACKAGE_FOLDER…]
 */
import fs from 'node:fs';
import path from 'node:path';

/** @typedef {Map<string, Map<string, string[]>>} Graph For each part: the parts that it imports, and the imports. */

/** The formatter starts every static import on a line of its own. Examples in comments start with a star. */
const RELATIVE_IMPORT = /^(?:(?:import|export)\b[^'"\n]*|\} from )'(\.[^']*)';|\bimport\('(\.[^']*)'\)/gm;
const SHOWN_IMPORTS = 3;

/**
 * @param {string} source the folder `src` of a package
 * @returns {Graph}
 */
function readGraph(source) {
  /** @type {Graph} */
  const graph = new Map();
  const files = fs.readdirSync(source, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.ts'));
  for (const file of files.sort()) {
    const from = partOf(file);
    const targets = graph.get(from) ?? new Map();
    graph.set(from, targets);
    for (const match of fs.readFileSync(path.join(source, file), 'utf8').matchAll(RELATIVE_IMPORT)) {
      const imported = path.join(path.dirname(file), match[1] ?? match[2] ?? '');
      const to = partOf(imported);
      if (to !== from) targets.set(to, [...(targets.get(to) ?? []), `${file} imports ${imported}`]);
    }
  }
  return graph;
}

/** @param {string} file relative to `src` */
function partOf(file) {
  const [first = '', ...rest] = file.split(path.sep);
  return rest.length === 0 ? first : `${first}/`;
}

/**
 * @param {Graph} graph
 * @returns {string[][]} the groups of parts that all reach each other, if the group has a folder
 */
function findCycles(graph) {
  const parts = [...graph.keys()];
  const reach = new Map(parts.map((part) => [part, reachedFrom(graph, part)]));
  const groups = parts.map((part) =>
    parts.filter((other) => reach.get(part)?.has(other) && reach.get(other)?.has(part)),
  );
  return groups.filter((group, index) => group[0] === parts[index] && group.some((part) => part.endsWith('/')));
}

/**
 * @param {Graph} graph
 * @param {string} start
 */
function reachedFrom(graph, start) {
  const reached = new Set(graph.get(start)?.keys());
  for (const part of reached) for (const next of graph.get(part)?.keys() ?? []) reached.add(next);
  return reached;
}

/**
 * @param {Graph} graph
 * @param {string[]} cycle
 * @returns {string[]} a line for each arrow inside the cycle, the thinnest first
 */
function describeArrows(graph, cycle) {
  return cycle
    .flatMap((from) => [...(graph.get(from) ?? [])].map(([to, imports]) => ({ from, to, imports })))
    .filter(({ to }) => cycle.includes(to))
    .sort((one, other) => one.imports.length - other.imports.length)
    .map(({ from, to, imports }) => {
      const more = imports.length > SHOWN_IMPORTS ? `, and ${imports.length - SHOWN_IMPORTS} more` : '';
      return `  ${from} -> ${to}: ${imports.slice(0, SHOWN_IMPORTS).join(', ')}${more}`;
    });
}

const named = process.argv.slice(2);
const packages = named.length > 0 ? named : fs.readdirSync('packages').map((name) => path.join('packages', name));
for (const source of packages.map((folder) => path.join(folder, 'src')).filter((folder) => fs.existsSync(folder))) {
  const graph = readGraph(source);
  for (const cycle of findCycles(graph)) {
    console.error(`${source} has an import cycle between ${cycle.join(', ')}. Move code until imports point one way.`);
    console.error(describeArrows(graph, cycle).join('\n'));
    process.exitCode = 1;
  }
}
