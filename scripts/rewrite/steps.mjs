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
 */

const VITEST = 'node node_modules/vitest/vitest.mjs run --update=all --testTimeout=0';
const STORIES = 'node packages/benchmarks/dist/stories/main.js --write 2>"$PROBLEMS"';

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
  },
  {
    name: 'known-harm',
    updates: 'the runs in which those bugs do harm, and their page',
    line: tests('benchmarks/test/zoo/known-harm.test.ts'),
    after: ['known-bugs'],
  },
  {
    name: 'course',
    updates: "a failing seed for each wrong solution, and the course's output",
    line: tests(
      'course/test/exercises.test.ts',
      'course/test/demonstrations.test.ts',
      'barksim/test/commands/learn/learn.long.test.ts',
    ),
  },
  {
    name: 'service-zoo',
    updates: "a failing seed for each service bug, their page, and the README's count",
    line: tests('benchmarks/test/service-zoo.long.test.ts'),
  },
  {
    name: 'protocol-zoo',
    updates: "a failing run for each protocol bug, and its story's score",
    line: `${STORIES} tuning tuning-shrunk held-out held-out-shrunk`,
  },
  {
    name: 'stories',
    updates: 'the story scores for Raft, BarkFS and the course',
    line: `${STORIES} raft barkfs course`,
    after: ['known-bugs', 'course'],
  },
  {
    name: 'guides',
    updates: 'the output in the guides',
    line: tests('barksim/test/docs/guides-'),
    after: ['service-zoo'],
  },
  {
    name: 'gallery',
    updates: "the gallery's failure files, diagrams and pages",
    line: `${tests('scenarios/test/incidents.test.ts')} && node packages/gallery/rewrite.mjs 2>"$PROBLEMS"`,
  },
  {
    name: 'fingerprints',
    updates: 'the golden fingerprints and trace',
    line: tests('sim-core/test/golden.test.ts', 'scenarios/test/determinism.test.ts'),
  },
  {
    name: 'tests',
    updates: 'the stored runs of other tests',
    line: tests(
      'scenarios/test/barkfs/properties.test.ts',
      'gallery/test/durability.long.test.ts',
      'servers/test/sessions/serial-runs.long.test.ts',
      'servers/test/failovers/failovers.long.test.ts',
      'services/test/workload/verdict.long.test.ts',
      'barksim/test/examples/examples.test.ts',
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
  },
];
