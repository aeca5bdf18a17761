/** CAP, PACELC and consistency models: three sites keep a value, and answer at once or agree first. */
import { defineScenario, MILLISECOND, SECOND, type Fault } from '@barksim/authoring';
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

/** The number of sites that must agree before one answers. */
const POSITIONS = { 'two of three agree': 2, 'it is asked': 1 };

/** Requests of the client that is cut off, without those that were in progress when the partition began or ended. */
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
  situation: 'Three sites keep a value. From 1 s to 2 s, site 3 and its client are cut off from the others.',
  choice: 'a site answers when',
  positions: POSITIONS,
  scenario: (quorum, observe) =>
    defineScenario({
      name: 'cap',
      nodes: { site: [3, createSite(quorum)], client: [3, createClient()] },
      duration: '3s',
      faults: [PARTITION],
      checks: [observe],
    }),
  rows: { 'client 3, while cut off': answersDuringPartition, 'all answers are': strongestModel },
  lesson:
    'A site that is cut off can refuse to answer, or answer with what it has. The first is consistent, the second is available. ' +
    'No program can be both.',
};

export const pacelc: Demonstration<number> = {
  title: 'PACELC: consistency or latency without a partition',
  situation: 'The same three sites are 40 ms apart. Nothing fails.',
  choice: 'a site answers when',
  positions: POSITIONS,
  scenario: (quorum, observe) =>
    defineScenario({
      name: 'pacelc',
      nodes: { site: [3, createSite(quorum)], client: [3, createClient()] },
      duration: '1s',
      faults: [DISTANCE],
      checks: [observe],
    }),
  rows: { 'half of the answers take up to': medianMillis, 'all answers are': strongestModel },
  lesson: 'A site that agrees with others first is slower, also when everything works.',
};

export const consistency: Demonstration<readonly [quorum: number, isRoaming: boolean]> = {
  title: 'Consistency models: what a reader can rely on',
  situation: 'Three sites, 40 ms apart, keep a value. Three clients read and write it.',
  choice: 'a site answers when',
  positions: {
    'two of three agree': [2, false],
    'it is asked': [1, false],
    'it is asked, by any client': [1, true],
  },
  scenario: ([quorum, isRoaming], observe) =>
    defineScenario({
      name: 'consistency',
      nodes: { site: [3, createSite(quorum)], client: [3, createClient(isRoaming)] },
      duration: '1s',
      faults: [DISTANCE],
      checks: [observe],
    }),
  rows: { 'all answers are': strongestModel },
  lesson:
    'Linearizable: all clients see one value. Sequential and causal: a client may see old values, but never goes back in ' +
    'time. A client that changes its site can go back, and reads a value that was replaced before its last read.',
};
