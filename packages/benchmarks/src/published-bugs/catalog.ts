/** The published bugs that we search for. `published-bugs/README.md` cites their reports. */
import type { Program } from './programs.ts';

export interface PublishedBug {
  readonly name: string;
  readonly scenario: string;
  /** A control scenario, which runs the same test with a version or setting that doesn't have the bug. */
  readonly control?: string;
  readonly programs: readonly Program[];
  /** Matches the violations that this bug causes. They are formatted as `PROPERTY: MESSAGE`. */
  readonly symptom: RegExp;
  /** Whether the search may miss this bug without failing the command. */
  readonly isStretchGoal?: boolean;
}

export const BUGS: readonly PublishedBug[] = [
  {
    name: 'zookeeper-snapshot',
    scenario: 'zookeeper',
    control: 'zookeeper-control',
    programs: ['zookeeper-3.8.0'],
    symptom: /No snapshot found, but there are log entries/,
  },
  {
    name: 'nats-sync',
    scenario: 'nats',
    control: 'nats-control',
    programs: ['nats-2.12.1'],
    symptom: /WAL truncate lost commits|acknowledged writes are lost/,
  },
  {
    name: 'etcd-14370',
    scenario: 'etcd',
    control: 'etcd-control',
    programs: ['etcd-3.4.16', 'etcd-3.4.23'],
    symptom: /acknowledged writes are lost/,
  },
  { name: 'hashicorp-696', scenario: 'go-raft', programs: ['go-raft'], symptom: /leadership transfer in progress/ },
  {
    name: 'hashicorp-695',
    scenario: 'go-raft',
    programs: ['go-raft'],
    symptom: /one leader for each term|one command for each index/,
    isStretchGoal: true,
  },
];
