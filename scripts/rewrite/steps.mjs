// @ts-check
/**
 * The steps of `npm run rewrite`, which between them own every committed file that depends on a run. Most are tests
 * that run with vitest's `--update`, so the code that checks a stored run is also the code that renews it.
 */

/**
 * @typedef {object} Step
 * @property {string} name
 * @property {string} updates
 * @property {string} line a shell command. It lists whatever it couldn't update in the file `$PROBLEMS`
 * @property {string[]} [after] the steps whose files it reads
 * @property {boolean} [usesBuiltIns] whether it runs our Raft or BarkFS
 */

const VITEST = 'node node_modules/vitest/vitest.mjs run --update=all --testTimeout=0';
const GALLERY = 'node packages/gallery/rewrite.mjs';

/** @param {string[]} files relative to `packages/` */
function tests(...files) {
  return [VITEST, '--reporter=./scripts/rewrite/reporter.mjs', ...files.map((file) => `packages/${file}`)].join(' ');
}

/**
 * Steps start in this order, so the long ones and those that they wait for come first.
 *
 * @type {Step[]}
 */
export const STEPS = [
  {
    name: 'known-bugs',
    updates: 'a failing seed for each known bug in Raft and BarkFS',
    line: tests('scenarios/test/known-bugs.test.ts'),
    usesBuiltIns: true,
  },
  {
    name: 'known-harm',
    updates: 'the runs in which those bugs do harm, and their page',
    line: tests('benchmarks/test/zoo/known-harm.test.ts'),
    after: ['known-bugs'],
    usesBuiltIns: true,
  },
  {
    name: 'protocol-zoo',
    updates: 'a failing run for each protocol bug',
    line: 'node packages/benchmarks/dist/stories/rewrite.js 2>"$PROBLEMS"',
  },
  {
    name: 'service-zoo',
    updates: "a failing seed for each service bug, their page, and the README's count",
    line: tests('benchmarks/test/service-zoo.long.test.ts'),
  },
  {
    name: 'litmus',
    updates: 'the first failing seed for each litmus mistake on each kind of node, and their page',
    line: tests('benchmarks/test/litmus.long.test.ts'),
  },
  {
    name: 'guides',
    updates: 'the output in the guides, except those about Raft',
    line: tests(
      'barksim/test/docs/guides-clusters.long.test.ts',
      'barksim/test/docs/guides-databases.long.test.ts',
      'barksim/test/docs/guides-services.long.test.ts',
      'barksim/test/docs/guides-others.long.test.ts',
    ),
  },
  {
    name: 'course',
    updates: "a failing seed for each wrong solution, and the course's output",
    line: tests(
      'course/test/exercises.test.ts',
      'course/test/demonstrations.long.test.ts',
      'barksim/test/commands/learn/learn.long.test.ts',
    ),
  },
  {
    name: 'reference',
    updates: 'the generated reference pages',
    line: tests(
      'barksim/test/docs/reference.long.test.ts',
      'barksim/test/docs/api-reference.long.test.ts',
      'scenarios/test/raft/properties-docs.test.ts',
      'services/test/faults/fault-docs.test.ts',
    ),
    usesBuiltIns: true,
  },
  {
    name: 'gallery',
    updates: "the failure files, diagrams and pages for the gallery's defects",
    line: `${GALLERY} defects 2>"$PROBLEMS"`,
    after: ['reference'],
  },
  {
    name: 'incidents',
    updates: "the diagrams and pages for the gallery's incidents",
    line: `${tests('scenarios/test/incidents.test.ts')} && ${GALLERY} incidents 2>"$PROBLEMS"`,
    after: ['reference'],
    usesBuiltIns: true,
  },
  {
    name: 'tests',
    updates: 'the stored runs of other tests',
    line: tests(
      'barkfs/test/disk.long.test.ts',
      'gallery/test/durability.long.test.ts',
      'servers/test/sessions/serial-runs.long.test.ts',
      'servers/test/failovers/failovers.long.test.ts',
      'services/test/workload/verdict.long.test.ts',
      'barksim/test/examples/examples.test.ts',
    ),
  },
  {
    name: 'fingerprints',
    updates: 'the golden fingerprints and trace',
    line: tests('sim-core/test/golden.test.ts', 'scenarios/test/determinism.test.ts'),
    usesBuiltIns: true,
  },
  {
    name: 'built-ins',
    updates: "the output in the README and the guides about Raft, and the seeds in BarkFS's tests",
    line: tests('barksim/test/docs/guides-raft.long.test.ts', 'scenarios/test/barkfs/properties.test.ts'),
    after: ['service-zoo'],
    usesBuiltIns: true,
  },
];
