/** Tables of all figures, with their targets and their ratio to the ring. */
import Table from 'cli-table3';
import type { ClusterSizeFigures } from './cluster-size.ts';
import type { EngineFigures } from './engine-cases.ts';
import type { FaultCost } from './fault-costs.ts';
import type { LongRunFigures } from './long-run.ts';
import type { StartUpFigures } from './start-up.ts';
import type { SwarmFigures } from './swarm-cases.ts';
import type { TimelineFigures } from './timeline-figures.ts';
import type { WorkerFigures } from './worker-cases.ts';

export interface Figures {
  readonly engine: EngineFigures;
  readonly clusterSizes: readonly ClusterSizeFigures[];
  readonly startUp: StartUpFigures;
  readonly faultCosts: readonly FaultCost[];
  readonly swarm: SwarmFigures;
  readonly longRun: LongRunFigures;
  readonly timeline: TimelineFigures;
  readonly workers: WorkerFigures;
  readonly machine: string;
}

interface Row {
  readonly name: string;
  /** Empty if there is no target. */
  readonly target: string;
  readonly measured: string;
  /** Ratio to the events per second of the ring, or empty. */
  readonly toRing: string;
  readonly isMet: boolean;
}

function rows({ engine, clusterSizes, startUp, swarm, longRun, timeline, workers }: Figures): Row[] {
  const { ring, raft, raftWithoutProperties } = engine;
  const [heapEarly, heapLate] = [longRun.heapMiB[1] as number, longRun.heapMiB.at(-1) as number];

  const figure = (name: string, measured: string, target = '', isMet = true): Row => ({
    name,
    target,
    measured,
    toRing: '',
    isMet,
  });
  const atLeast = (name: string, value: number, min: number, digits = 0): Row =>
    figure(name, value.toFixed(digits), `at least ${min}`, value >= min);
  const atMost = (name: string, value: number, max: number, unit: string, digits = 0): Row =>
    figure(name, `${value.toFixed(digits)} ${unit}`, `at most ${max} ${unit}`, value <= max);
  const eventRate = (name: string, perSecond: number, min = 0): Row => ({
    name: `${name}: events/s`,
    target: min === 0 ? '' : `at least ${min / 1e6} M`,
    measured: `${(perSecond / 1e6).toFixed(2)} M`,
    toRing: (perSecond / ring.best).toFixed(2),
    isMet: perSecond >= min,
  });

  return [
    eventRate('ring of five nodes', ring.best, 5e6),
    eventRate('Raft with properties', raft.best, 2e6),
    eventRate('Raft with properties, median', raft.median),
    eventRate('Raft without properties', raftWithoutProperties.best),
    eventRate('`raft/swarm`', swarm.eventsPerSecond),
    figure('cost of the properties', `${(100 * (1 - raft.best / raftWithoutProperties.best)).toFixed(1)} %`),
    atLeast('Raft: virtual seconds/s', engine.simulatedSecondsPerSecond, 2_300),
    atLeast('Raft: ten-second runs/s', engine.shortRuns.best, 230),
    figure('`raft/swarm`: runs/s', swarm.runsPerSecond.toFixed(0)),
    atLeast('speedup with two workers', workers.two / workers.one, 1.8, 2),
    atLeast('speed of the 10th million events, relative to the 2nd', relativeSpeed(longRun.rates), 0.8, 2),
    figure(
      'heap after 2 and 10 million events',
      `${heapEarly.toFixed(1)} and ${heapLate.toFixed(1)} MiB`,
      'constant',
      heapLate <= heapEarly * 1.2,
    ),
    atMost('build a world', timeline.constructionMicros, 150, 'us'),
    ...clusterSizes.flatMap(({ nodes, constructionMillis, nanosPerEvent }) => [
      figure(`build a world of ${nodes} nodes`, `${constructionMillis.toFixed(1)} ms`),
      figure(`message to a random node, ${nodes} nodes`, `${nanosPerEvent.toFixed(0)} ns`),
    ]),
    atMost('`barksim --help`, processor time', startUp.helpMillis, 250, 'ms'),
    figure('`barksim run raft/steady --until 1ms`, processor time', `${startUp.shortestRunMillis.toFixed(0)} ms`),
    atMost(
      `debugger: go to one of ${timeline.events.toLocaleString('en')} events, mean`,
      timeline.meanSeekMillis,
      10,
      'ms',
      1,
    ),
    figure('debugger: go to an event, worst of 50', `${timeline.worstSeekMillis.toFixed(1)} ms`),
    figure('debugger: record the changes of an event', `${timeline.recordedMicros.toFixed(0)} us`),
  ];
}

function relativeSpeed(rates: readonly number[]): number {
  return (rates.at(-1) as number) / (rates[0] as number);
}

const HEAD = ['figure', 'target', 'measured', 'relative to the ring'];
const FAULTS_HEAD = ['active faults', 'ns per event', 'relative to no faults'];

function faultRows({ faultCosts }: Figures): string[][] {
  return faultCosts.map(({ name, nanosPerEvent, ratio }) => [name, nanosPerEvent.toFixed(0), ratio.toFixed(2)]);
}

/** The tables for the terminal. */
export function textTable(figures: Figures): string {
  const style = { head: [], border: [] };
  const table = new Table({ head: [...HEAD, ''], style });
  for (const { name, target, measured, toRing, isMet } of rows(figures)) {
    table.push([name, target, measured, toRing, target === '' ? '' : isMet ? 'met' : 'MISSED']);
  }
  const faults = new Table({ head: FAULTS_HEAD, style });
  faults.push(...faultRows(figures));
  return `${table.toString()}\n${faults.toString()}\n${figures.machine}`;
}

/** The tables for docs/internals/performance.md. */
export function markdownTable(figures: Figures): string {
  const figureRows = rows(figures).map(({ name, target, measured, toRing }) => [name, target, measured, toRing]);
  return [...markdown(HEAD, figureRows), '', ...markdown(FAULTS_HEAD, faultRows(figures))].join('\n');
}

export function markdown(head: readonly string[], body: readonly (readonly string[])[]): string[] {
  return [head, head.map(() => '---'), ...body].map((cells) => `| ${cells.join(' | ')} |`);
}
