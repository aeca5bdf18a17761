// @ts-check
/**
 * Checks the rules in docs/internals/architecture.md that oxlint can't:
 *
 * - There are no import cycles between the top-level folders in a package's `src`, even for types. A file directly in
 *   `src` counts as its own folder, so that a cycle can't hide behind it.
 * - The simulator never mentions service concepts, even in a comment.
 * - No folder has too many files.
 *
 *     node scripts/check-structure.mjs [PACKAGE_FOLDER…]
 */
import fs from 'node:fs';
import path from 'node:path';

/** @typedef {Map<string, Map<string, string[]>>} Graph Import statements, by importing folder and imported folder. */

/** The formatter starts every static import on a line of its own. Examples in comments start with a star. */
const RELATIVE_IMPORT = /^(?:(?:import|export)\b[^'"\n]*|\} from )'(\.[^']*)';|\bimport\('(\.[^']*)'\)/gm;
const SHOWN_IMPORTS = 3;

const SIMULATOR = ['sim-core', 'authoring', 'fuzzer', 'explorer'];
/** Trials, serial runs, workload options and HTTP statuses. "Workload" alone is fine: state machines have them too. */
const SERVICE_TERMS = [
  /(?<![a-zA-Z])trials?(?![a-z])|Trials?(?![a-z])|TRIAL/,
  /[sS]erial ?[rR]un/,
  /finalCheck|\.workload\b/,
  /\b(?:[1-5]xx|404|429|50[234])\b/,
];

const MAX_FILES = 25;

/**
 * @param {string} source a package's `src` folder
 * @returns {Graph}
 */
function readGraph(source) {
  /** @type {Graph} */
  const graph = new Map();
  for (const file of listSources(source)) {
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

/** @param {string} source */
function listSources(source) {
  return fs
    .readdirSync(source, { recursive: true, encoding: 'utf8' })
    .filter((file) => file.endsWith('.ts'))
    .sort();
}

/** @param {string} file relative to `src` */
function partOf(file) {
  const [first = '', ...rest] = file.split(path.sep);
  return rest.length === 0 ? first : `${first}/`;
}

/**
 * @param {Graph} graph
 * @returns {string[][]} the strongly connected components that include at least one folder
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
 * @returns {string[]} one line for each edge in the cycle, starting with the one that has the fewest imports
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

/** @param {string} source */
function checkCycles(source) {
  const graph = readGraph(source);
  return findCycles(graph).flatMap((cycle) => [
    `${source} has an import cycle between ${cycle.join(', ')}. Move code until imports point one way.`,
    ...describeArrows(graph, cycle),
  ]);
}

/** @param {string} source */
function checkWords(source) {
  return listSources(source).flatMap((name) => {
    const file = path.join(source, name);
    const lines = fs.readFileSync(file, 'utf8').split('\n');
    return lines.flatMap((line, at) => {
      const [word] = SERVICE_TERMS.flatMap((term) => term.exec(line) ?? []);
      const advice = 'Put it into packages/services, and reach the simulator through the extension.';
      return word === undefined ? [] : `${file}:${at + 1} has "${word}", which belongs to services. ${advice}`;
    });
  });
}

/**
 * @param {string} folder
 * @returns {string[]}
 */
function checkSizes(folder) {
  const entries = fs.readdirSync(folder, { withFileTypes: true });
  const count = entries.filter((entry) => entry.isFile()).length;
  const inner = entries.filter((entry) => entry.isDirectory() && entry.name !== 'node_modules');
  return [
    ...(count > MAX_FILES
      ? [`${folder} has ${count} files. Keep it to ${MAX_FILES}: move related files into a subfolder.`]
      : []),
    ...inner.flatMap(({ name }) => checkSizes(path.join(folder, name))),
  ];
}

/** @param {string} folder of a package */
function checkPackage(folder) {
  const existing = (/** @type {string[]} */ ...names) =>
    names.map((name) => path.join(folder, name)).filter((each) => fs.existsSync(each));
  return [
    ...existing('src').flatMap(checkCycles),
    ...(SIMULATOR.includes(path.basename(folder)) ? existing('src').flatMap(checkWords) : []),
    ...existing('src', 'native', 'test').flatMap(checkSizes),
  ];
}

const named = process.argv.slice(2);
const packages = named.length > 0 ? named : fs.readdirSync('packages').map((name) => path.join('packages', name));
const problems = packages.flatMap(checkPackage);
for (const problem of problems) console.error(problem);
process.exitCode = Number(problems.length > 0);
