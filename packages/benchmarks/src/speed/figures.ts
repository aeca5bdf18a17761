/** The tables of docs/internals/performance.md. All times are processor time. */
import os from 'node:os';
import { SECOND } from '@barksim/sim-core';
import { median } from '../stopwatch.ts';
import { runTimed } from '../timed-command.ts';
import { CAMPAIGNS, runCampaign } from './campaigns.ts';
import { THIS_CHECKOUT } from './checkouts.ts';
import { measureClusterSizes } from './cluster-size.ts';
import { findGarbageCollector } from './collect-garbage.ts';
import { measureEngine } from './engine-cases.ts';
import { measureFaultCosts } from './fault-costs.ts';
import { measureLargeCluster } from './large-cluster.ts';
import { measureLongRun } from './long-run.ts';
import { measureLongTimeline } from './long-timeline.ts';
import { measurePage } from './page-figures.ts';
import { measureProcesses } from './process-cases.ts';

/** The first row is the head. */
type Table = string[][];

/** The measurement of each section. A `scale` below 1 makes it shorter, for tests. */
export const SECTIONS: Readonly<Record<string, (scale: number) => Table | Promise<Table>>> = {
  campaigns,
  start,
  engine,
  faults,
  processes,
  'large-cluster': largeCluster,
  debugger: timeline,
  page,
};

const TARGETS_HEAD = ['figure', 'measured', 'target'];

const scaled = (count: number, scale: number): number => Math.ceil(count * scale);

function format(value: number, digits = 0): string {
  return value.toLocaleString('en', { minimumFractionDigits: digits, maximumFractionDigits: digits });
}

/** Returns a row of a table with targets. */
function figure(name: string, value: number, unit: string, target: { min?: number; max?: number } = {}): string[] {
  const { min = -Infinity, max = Infinity } = target;
  const withUnit = (text: string): string => `${text} ${unit}`.trim();
  const measured = withUnit(format(value, value < 10 ? 2 : value < 100 ? 1 : 0));
  if (target.min === undefined && target.max === undefined) return [name, measured, ''];
  const bound = withUnit(
    target.min === undefined ? `at most ${format(max, max % 1 && 1)}` : `at least ${format(min, min % 1 && 1)}`,
  );
  return [name, measured, value >= min && value <= max ? bound : `${bound}: **missed**`];
}

function campaigns(scale: number): Table {
  const rows = CAMPAIGNS.map((campaign) => {
    const seeds = scaled(campaign.seeds, scale);
    const { events, processorSeconds: seconds } = runCampaign(THIS_CHECKOUT, { ...campaign, seeds });
    const rates = [format(seeds / seconds, 1), format(Math.round(events / seconds / 100) * 100)];
    return [`\`${campaign.scenario}\``, format(seeds), `${format(seconds, 1)} s`, ...rates];
  });
  return [['scenario', 'seeds', 'time', 'seeds per second', 'events per second'], ...rows];
}

function start(scale: number): Table {
  const millisOf = (line: string): number => {
    const { status, stderr, processorSeconds } = runTimed(THIS_CHECKOUT, line.split(' '), { cwd: os.tmpdir() });
    if (status !== 0) throw new Error(`barksim ${line} ended with status ${status}: ${stderr}`);
    return processorSeconds * 1_000;
  };
  const row = (line: string, target = {}): string[] => {
    const turns = Array.from({ length: scaled(5, scale) }, () => millisOf(line));
    return figure(`\`barksim ${line}\``, median(turns), 'ms', target);
  };
  return [TARGETS_HEAD, row('--help', { max: 250 }), row('fuzz raft/bench --seeds 1 --workers 1')];
}

function engine(scale: number): Table {
  const { ring, raft, raftWithoutProperties } = measureEngine(scaled(10, scale));
  const sizes = measureClusterSizes([5, 200], scaled(4, scale));
  const { rates, heapMiB } = measureLongRun(findGarbageCollector(), scaled(1_000_000, scale));
  return [
    TARGETS_HEAD,
    figure('ring: events per second', ring.best / 1e6, 'M', { min: 5 }),
    figure('`raft/bench`: events per second', raft.best / 1e6, 'M', { min: 2 }),
    figure('the same without properties', raftWithoutProperties.best / 1e6, 'M'),
    figure('share of the properties', 100 * (1 - raft.best / raftWithoutProperties.best), '%'),
    figure('speed of the 10th million events of a run, relative to the 2nd', rates[9]! / rates[1]!, '', { min: 0.8 }),
    figure('heap after the 10th million, relative to the 2nd', heapMiB[9]! / heapMiB[1]!, '', { max: 1.2 }),
    ...sizes.flatMap(({ nodes, constructionMillis, nanosPerEvent }) => [
      figure(`${nodes} nodes: build the world`, constructionMillis, 'ms'),
      figure(`${nodes} nodes: a message to a random node`, nanosPerEvent, 'ns'),
    ]),
  ];
}

function faults(scale: number): Table {
  const costs = measureFaultCosts(scaled(6, scale), (1 + scaled(59, scale)) * SECOND);
  return [
    ['active faults', 'ns per event', 'relative to no faults'],
    ...costs.map(({ name, nanosPerEvent, ratio }) => [name, format(nanosPerEvent), format(ratio, 2)]),
  ];
}

async function processes(scale: number): Promise<Table> {
  const { requestsPerSecond, startMillis, expressStartMillis } = await measureProcesses(scale);
  return [
    ['figure', 'measured'],
    ['HTTP requests per second, with `fetch`', format(requestsPerSecond)],
    ['start of a process', `${format(startMillis, 1)} ms`],
    ['start of a process with Express', `${format(expressStartMillis, 1)} ms`],
  ];
}

function largeCluster(scale: number): Table {
  const size = {
    chunkServerCount: Math.max(12, scaled(1_000, scale)),
    chunkCount: scaled(100_000, scale),
    lostServerCount: scaled(40, scale),
  };
  const { virtualMinutes, events, seconds, peakMiB } = measureLargeCluster(size);
  return [
    TARGETS_HEAD,
    figure(`time for ${virtualMinutes} virtual minutes`, seconds, 's', { max: 60 }),
    figure('events', events / 1e6, 'M'),
    figure('memory', peakMiB, 'MiB', { max: 2_048 }),
  ];
}

function timeline(scale: number): Table {
  const figures = measureLongTimeline((3 + scaled(597, scale)) * SECOND, scaled(50, scale));
  return [
    TARGETS_HEAD,
    figure(`open a run of ${format(figures.events)} events`, figures.openMillis / 1_000, 's'),
    figure('go to any event', figures.goMillis, 'ms', { max: 50 }),
    figure('step back', figures.backMillis, 'ms', { max: 50 }),
    figure('start a branch', figures.branchMillis, 'ms', { max: 50 }),
    figure('memory of the process', figures.residentBytes / 1e6, 'MB', { max: 500 }),
  ];
}

async function page(scale: number): Promise<Table> {
  const { scrollMillis, scrubMillis, zoomMillis } = await measurePage(scaled(100_000, scale), scaled(200, scale));
  return [
    TARGETS_HEAD,
    figure('scroll through the events', scrollMillis, 'ms', { max: 16 }),
    figure('drag through the strip', scrubMillis, 'ms', { max: 16 }),
    figure('zoom the strip', zoomMillis, 'ms', { max: 16 }),
  ];
}
