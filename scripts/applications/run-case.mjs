// @ts-check
/** Runs one case: first its control, then its simulation. */
import { runBounded } from '../node-versions/node-binary.mjs';
import { runControl } from './control.mjs';
import { nameServer, withDatabase } from './database.mjs';
import { prepareCase } from './folders.mjs';

/** @import { Case } from '../../applications/case.mjs' */

const TIMEOUT_MILLIS_PER_SEED = 30_000;
/** How many extra runs `measure.mjs` makes on top of the seeds. */
const OTHER_RUNS = 8;

/** @typedef {{ first: number, count: number }} Seeds */

/**
 * @typedef {object} Figures
 * @property {string} [server] the database's name and version
 * @property {number} seeds how many seeds ran with faults
 * @property {number} answeredSeeds how many of them got the client a correct response
 * @property {number} defectSeeds how many of them revealed a known defect
 * @property {number} medianMillis CPU time per seed
 * @property {number} growthKilobytes heap growth per seed
 */

/**
 * @typedef {object} Result
 * @property {string[]} problems empty if the case passes
 * @property {Figures} [figures] missing if the client never got a correct response
 */

/**
 * @param {Case} each
 * @param {Seeds} seeds
 * @returns {Promise<Result>}
 */
export async function runCase(each, seeds) {
  const folder = await prepareCase(each);
  const failure = await withDatabase(each, folder, () => runControl(each, folder));
  return failure === undefined ? simulate(each, folder, seeds) : { problems: [`the control fails: ${failure}`] };
}

/**
 * @param {Case} each
 * @param {string} cwd
 * @param {Seeds} seeds
 * @returns {Promise<Result>}
 */
async function simulate(each, cwd, { first, count }) {
  const { defects = [] } = each;
  const timeout = (count + OTHER_RUNS) * TIMEOUT_MILLIS_PER_SEED;
  const args = ['--expose-gc', 'measure.mjs', String(first), String(count)];
  const ran = await runBounded(process.execPath, args, { cwd, timeout });
  if (ran.problem !== undefined) return { problems: [`the simulation fails: ${ran.problem}`] };
  const { problem, mismatches, violations, ...figures } = JSON.parse(ran.output);
  if (problem !== undefined) return { problems: [problem] };
  const seeds = Map.groupBy(/** @type {{ seed: string, text: string }[]} */ (violations), ({ seed }) => seed);
  const falseAlarms = [...seeds.values()].flatMap((ofSeed) => {
    const hit = defects.filter(({ violation }) => ofSeed.some(({ text }) => violation.test(text)));
    return ofSeed.filter(
      ({ text }) => !hit.some((defect) => defect.violation.test(text) || defect.consequence?.test(text)),
    );
  });
  return {
    problems: [
      ...(mismatches.length > 0 ? [`these seeds aren't deterministic: ${mismatches.join(', ')}`] : []),
      ...falseAlarms.map(({ seed, text }) => `seed ${seed} violates ${text}`),
    ],
    figures: {
      server: nameServer(each),
      seeds: count,
      defectSeeds: [...seeds.values()].filter((ofSeed) => ofSeed.some((each) => !falseAlarms.includes(each))).length,
      ...figures,
    },
  };
}
