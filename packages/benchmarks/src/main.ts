/**
 * `npm run bench -- [--processes | --page | --large-cluster] [--json] [--write]`: measures and prints all figures, or only
 * those of Node.js processes, of the HTML page, or of BarkFS with 1,000 chunk servers. The last ones are never measured
 * with others, because their memory use would include that of the others. `--write` also updates the tables in
 * docs/internals/performance.md.
 */
import { cpus } from 'node:os';
import { measureClusterSizes } from './cluster-size.ts';
import { findGarbageCollector } from './collect-garbage.ts';
import { measureEngine } from './engine-cases.ts';
import { measureFaultCosts } from './fault-costs.ts';
import { measureLargeCluster, type LargeClusterFigures } from './large-cluster.ts';
import { measureLongRun } from './long-run.ts';
import { measureProcesses } from './process-cases.ts';
import { measurePage, pageMarkdown } from './page-figures.ts';
import { processMarkdown, processText } from './process-report.ts';
import { markdown, markdownTable, textTable, type Figures } from './report.ts';
import { refuse, writeSection } from './script.ts';
import { measureStartUp } from './start-up.ts';
import { compareSwarms, measureSwarm } from './swarm-cases.ts';
import { measureTimeline } from './timeline-figures.ts';
import { measureWorkers } from './worker-cases.ts';

const PAGE = new URL('../../../docs/internals/performance.md', import.meta.url);

const known = new Set(['--processes', '--page', '--large-cluster', '--json', '--write']);
const flags = process.argv.slice(2);
const unknown = flags.find((flag) => !known.has(flag));
if (unknown !== undefined) {
  refuse(`bench: unknown option "${unknown}": expected --processes, --page, --large-cluster, --json or --write`);
} else if (flags.includes('--large-cluster')) {
  say('BarkFS with 1,000 chunk servers ...');
  const figures = measureLargeCluster();
  say('the swarms of BarkFS and Raft, in turns ...');
  const [barkfs, raft] = compareSwarms(['barkfs/swarm', 'raft/swarm']);
  const swarmRatio = barkfs! / raft!;
  const rows = [
    ...rowsOf(figures),
    ['events per second of `barkfs/swarm`, relative to `raft/swarm`', swarmRatio.toFixed(2)],
  ];
  publish(
    'large-cluster',
    { ...figures, swarmRatio },
    rows.map((row) => row.join(': ')).join('\n'),
    markdown(['figure', 'measured'], rows).join('\n'),
  );
} else if (flags.includes('--page')) {
  const figures = await measurePage();
  publish('page', figures, pageMarkdown(figures), pageMarkdown(figures));
} else {
  if (!flags.includes('--processes')) await measureEverythingElse();
  say('Node.js processes, with 10,000 runs of three servers ...');
  const figures = await measureProcesses(findGarbageCollector());
  publish('processes', figures, processText(figures), processMarkdown(figures));
}

async function measureEverythingElse(): Promise<void> {
  say('engine: ring, Raft with and without properties, ten-second runs ...');
  const engine = measureEngine(15);
  say('clusters of 5 and of 200 nodes ...');
  const clusterSizes = measureClusterSizes([5, 200], 8);
  say('starting the command line ...');
  const startUp = measureStartUp(10);
  say('faults, family by family ...');
  const faultCosts = measureFaultCosts(12);
  say('runs of the Raft swarm ...');
  const swarm = measureSwarm();
  say('one run of ten million events ...');
  const longRun = measureLongRun(findGarbageCollector(), (done) => say(`  ${done / 1e6} million`));
  say('timelines ...');
  const timeline = measureTimeline();
  say('one worker and two ...');
  const workers = await measureWorkers(2);
  const figures: Figures = {
    engine,
    clusterSizes,
    startUp,
    faultCosts,
    swarm,
    longRun,
    timeline,
    workers,
    machine: machine(),
  };
  publish('figures', figures, textTable(figures), markdownTable(figures));
}

function rowsOf({ virtualMinutes, events, seconds, peakMiB }: LargeClusterFigures): string[][] {
  return [
    [`processor time for ${virtualMinutes} virtual minutes`, `${seconds.toFixed(0)} s`],
    ['events', `${(events / 1e6).toFixed(1)} M`],
    ['memory', `${peakMiB.toFixed(0)} MiB`],
  ];
}

/** Prints figures, and updates their section of the page if requested. */
function publish(section: string, figures: object, text: string, markdown: string): void {
  if (flags.includes('--write')) writeSection(PAGE, section, `${markdown}\n\n${machine()}`);
  process.stdout.write(flags.includes('--json') ? `${JSON.stringify(figures)}\n` : `${text}\n`);
}

/** Prints progress to standard error, because standard output has the figures. */
function say(text: string): void {
  process.stderr.write(`${text}\n`);
}

function machine(): string {
  return `Node ${process.versions.node}, ${cpus().length} cores, ${cpus()[0]?.model.trim() ?? 'unknown processor'}`;
}
