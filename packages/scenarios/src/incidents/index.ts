/** Well-known outages. Each scenario models the failure mechanism rather than the company's actual system. */
import type { Scenario } from '@barksim/authoring';
import type { Narrator } from '@barksim/authoring/protocols';
import { ceph2012 } from './ceph-2012.ts';
import { cloudflare2020 } from './cloudflare-2020.ts';
import { consul2014 } from './consul-2014.ts';
import { dynamodb2015 } from './dynamodb-2015.ts';
import { dynamodb2025 } from './dynamodb-2025.ts';
import { ebs2011 } from './ebs-2011.ts';
import { etcd2022 } from './etcd-2022.ts';
import { etcd2025 } from './etcd-2025.ts';
import { github2018 } from './github-2018.ts';
import { nats2025 } from './nats-2025.ts';
import { redis2013 } from './redis-2013.ts';
import { rethinkdb2016 } from './rethinkdb-2016.ts';

/** An outage whose bug can be turned on and off. Seed 0 fails with the bug and passes without it. */
export interface Incident {
  readonly id: string;
  readonly title: string;
  /** The URL of the public report. */
  readonly source: string;
  readonly scenario: Scenario;
  readonly bug: string;
}

const REPORTS: readonly (readonly [Scenario, title: string, source: string])[] = [
  [redis2013, 'Redis Sentinel loses acknowledged writes', 'https://aphyr.com/posts/283-jepsen-redis'],
  [
    cloudflare2020,
    'A half-broken switch leaves an etcd cluster without a leader',
    'https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/',
  ],
  [
    github2018,
    'A 43-second network outage costs GitHub a day',
    'https://github.blog/2018-10-30-oct21-post-incident-analysis/',
  ],
  [nats2025, 'NATS acknowledges messages before they reach a disk', 'https://jepsen.io/analyses/nats-2.12.1'],
  [
    etcd2022,
    'An etcd replica silently skips an entry',
    'https://github.com/etcd-io/etcd/blob/main/Documentation/postmortems/v3.5-data-inconsistency.md',
  ],
  [dynamodb2025, "A delayed process wipes out DynamoDB's DNS record", 'https://aws.amazon.com/message/101925'],
  [dynamodb2015, 'DynamoDB does not recover from a short network failure', 'https://aws.amazon.com/message/5467D2/'],
  [ebs2011, 'Amazon EBS storage nodes crowd out customers', 'https://aws.amazon.com/message/65648/'],
  [
    rethinkdb2016,
    'A removed RethinkDB server comes back and votes again',
    'https://aphyr.com/posts/330-jepsen-rethinkdb-2-2-3-reconfiguration',
  ],
  [consul2014, 'A Consul leader with a slow clock returns stale values', 'https://gist.github.com/armon/11059431'],
  [
    ceph2012,
    'A Ceph lease expires too late on a node whose clock is behind',
    'https://docs.ceph.com/en/latest/rados/configuration/mon-config-ref/',
  ],
  [etcd2025, 'A delayed heartbeat reply lets etcd serve a stale read', 'https://github.com/etcd-io/etcd/issues/20418'],
];

/** Wraps a scenario's `own` narrator to keep reports short. Only its sentences and `probe.note()` output are shown. */
function briefNarrator(own: Narrator = {}): Narrator {
  return {
    isRoutine: () => true,
    message: ({ type }) => type,
    event(event) {
      const { node, header, lines, hasBooted } = event;
      const sentences = own.event?.(event) ?? [];
      if (sentences.length > 0 || hasBooted || lines.some(({ kind }) => kind === 'note')) return sentences;
      const { kind, type = kind, from } = header;
      const action = kind === 'message' ? `receives ${type} from ${from}` : `handles ${type}`;
      return [{ text: `${node} ${action}`, importance: 0 }];
    },
  };
}

export const incidentScenarios: readonly Scenario[] = REPORTS.map(([scenario]) => ({
  ...scenario,
  build(plan, bug) {
    const world = scenario.build(plan, bug);
    return { ...world, nodes: world.nodes.map((node) => ({ ...node, narrator: briefNarrator(node.narrator) })) };
  },
}));

export const incidents: readonly Incident[] = REPORTS.map(([{ name, bugs }, title, source], at) => ({
  id: name.slice(name.indexOf('/') + 1),
  title,
  source,
  scenario: incidentScenarios[at]!,
  bug: bugs[0]!.id,
}));
