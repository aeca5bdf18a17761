/** CAP, PACELC and consistency models. Three sites replicate a value and either answer immediately or agree first. */
import { MILLISECOND, SECOND, type Fault } from '@barksim/authoring';
import { medianMillis, strongestModel, type Demonstration, type Result } from './demonstration.ts';
import { createClient, createSite } from './replicated-register.ts';

const PARTITION: Fault = {
  kind: 'partition',
  groups: [
    ['site1', 'site2', 'client1', 'client2'],
    ['site3', 'client3'],
  ],
  at: SECOND,
  until: 2 * SECOND,
};

const SITES = ['site1', 'site2', 'site3'];
const DISTANCE: Fault = { kind: 'slow-link', extraMicros: 40 * MILLISECOND, from: SITES, to: SITES, at: 0 };

/** The quorum size for each variant: how many sites must agree before one of them answers. */
const VARIANTS = { 'once two of three agree': 2, immediately: 1 };

function cluster(quorum: number, isRoaming = false) {
  return { site: [3, createSite(quorum)], client: [3, createClient(isRoaming)] };
}

/** Counts the isolated client's answered requests, ignoring any that overlap the start or end of the partition. */
function answersDuringPartition({ nodes, operations }: Result): string {
  const requests = operations.filter(
    ({ client, invokedAtMicros }) =>
      client === nodes.client[2].id && invokedAtMicros > SECOND && invokedAtMicros < 1.8 * SECOND,
  );
  const answered = requests.filter(({ outcome }) => outcome === 'ok');
  return `${answered.length} of ${requests.length} answered`;
}

export const cap: Demonstration<number> = {
  title: 'CAP: consistency or availability during a partition',
  situation: 'Three sites replicate a value. From 1 s to 2 s, site 3 and its client are cut off from the others.',
  choice: 'a site answers',
  variants: VARIANTS,
  scenario: (quorum) => ({ nodes: cluster(quorum), duration: '3s', faults: [PARTITION] }),
  rows: { 'client 3, while cut off': answersDuringPartition, 'consistency model': strongestModel },
  lesson:
    'A site that is cut off can stay consistent by refusing to answer, or stay available by answering with the data ' +
    'it has. It cannot do both.',
};

export const pacelc: Demonstration<number> = {
  title: 'PACELC: on a healthy network, choose consistency or low latency',
  situation: 'The same three sites are 40 ms apart. Nothing fails.',
  choice: 'a site answers',
  variants: VARIANTS,
  scenario: (quorum) => ({ nodes: cluster(quorum), duration: '1s', faults: [DISTANCE] }),
  rows: { 'median latency': medianMillis, 'consistency model': strongestModel },
  lesson: 'Waiting for other sites to agree adds latency, even when nothing fails.',
};

export const consistency: Demonstration<readonly [quorum: number, isRoaming: boolean]> = {
  title: 'Consistency models: what a reader can rely on',
  situation: 'Three sites, 40 ms apart, replicate a value. Three clients read and write it.',
  choice: 'a site answers',
  variants: {
    'once two of three agree': [2, false],
    immediately: [1, false],
    'immediately, and clients roam': [1, true],
  },
  scenario: ([quorum, isRoaming]) => ({ nodes: cluster(quorum, isRoaming), duration: '1s', faults: [DISTANCE] }),
  rows: { 'consistency model': strongestModel },
  lesson:
    'With linearizability, every read sees the latest write. With sequential or causal consistency, a client may see ' +
    'stale values, but never goes back in time. A client that roams between sites loses that guarantee, and can ' +
    'read an older value than it saw before.',
};
