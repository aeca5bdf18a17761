/**
 * A Kubernetes-style rolling deploy. Each instance is taken out of rotation, receives SIGTERM a moment later, and
 * receives SIGKILL after the grace period. Its replacement starts once it exits. The deploy only moves on when the
 * whole group is ready, so overlapping deploys never stop two instances at the same time.
 */
import { endOutage, killProcess } from '../../engine/node/node-life.ts';
import type { SimNode } from '../../engine/node/sim-node.ts';
import type { World } from '../../engine/world.ts';
import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { MILLISECOND, SECOND, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { flag, optional } from '../fault-fields.ts';
import { findUnknownVersion } from './crashes.ts';

/** Replaces instances one at a time, skipping any whose grace period wouldn't end before `until`. */
export interface DeployFault extends FaultWindow {
  readonly kind: 'deploy';
  readonly nodes: readonly Target[];
  readonly graceMicros?: Micros;
  readonly changesAddress?: boolean;
  readonly version?: string;
}

/** The default grace period in Kubernetes. */
export const USUAL_GRACE: Micros = 30 * SECOND;
/** How often a deploy polls its instances. */
const STEP_MICROS: Micros = 100 * MILLISECOND;

export const deploy: FaultDefinition<DeployFault> = {
  kind: 'deploy',
  needsItsEnd: true,
  family: 'processes',
  summary: 'each process in turn receives SIGTERM, then SIGKILL if it is still running, and is restarted',
  source: 'Kubernetes: rolling updates and pod termination',
  fields: [
    NODES_FIELD,
    {
      name: 'graceMicros',
      type: 'micros',
      default: null,
      description: 'time from SIGTERM to SIGKILL',
      details: "if omitted: 30 s or half the fault's duration, whichever is shorter",
    },
    flag('changesAddress', 'each node gets a new IP address'),
    optional('version', 'text', 'the version to deploy', 'the current version'),
  ],
  needs: 'signals',
  impairs: ({ nodes }) => nodes,
  problem: findUnknownVersion,
  inWords(fault, namesOf) {
    const { nodes, changesAddress = false, version } = fault;
    const begin = `a ${nodes.length > 1 ? 'rolling ' : ''}deploy of ${namesOf(nodes)} begins`;
    const graceSeconds = Math.round(graceOf(fault) / MILLISECOND) / (SECOND / MILLISECOND);
    const asVersion = version === undefined ? '' : ` as version ${version}`;
    const withAddress = changesAddress ? ' with a new address' : '';
    return `${begin}: SIGTERM, then SIGKILL ${graceSeconds}s later, then a restart${asVersion}${withAddress}`;
  },
  begin: (fault, nodes, world) => takeStep(fault, 0, nodes, world),
  step: takeStep,
  end(fault, nodes, world) {
    for (const node of nodes) {
      if (node.replacement?.label !== world.faults.labelOf(fault)) continue;
      if (node.replacement.phase === 'stopping') kill(node, world);
      node.replacement = undefined;
    }
  },
};

function graceOf({ at, until = Infinity, graceMicros }: DeployFault): Micros {
  return graceMicros ?? Math.min(USUAL_GRACE, Math.floor((until - at) / 2));
}

/** Advances the deploy by one step. `position` is the index of the node being replaced. */
function takeStep(fault: DeployFault, position: number, nodes: readonly SimNode[], world: World): void {
  const node = nodes[position];
  if (node === undefined) return;
  const label = world.faults.labelOf(fault);
  const isDone = node.replacement?.label === label ? advance(node, world) : !tryToStart(fault, node, world);
  world.faults.scheduleStep(fault, world.nowMicros + STEP_MICROS, isDone ? position + 1 : position);
}

/** Starts replacing a node, unless one of its peers is down or being replaced. Returns false to skip the node. */
function tryToStart(fault: DeployFault, node: SimNode, world: World): boolean {
  const killAtMicros = world.nowMicros + STEP_MICROS + graceOf(fault);
  if (node.hasExited || node.nodeKind.askToStop === undefined || killAtMicros >= (fault.until ?? Infinity))
    return false;
  const group = world.nodes.filter(({ program, hasExited }) => program.kind === node.program.kind && !hasExited);
  if (!group.every(({ isUp, replacement }) => isUp && replacement === undefined)) return true;
  const { changesAddress = false, version } = fault;
  const label = world.faults.labelOf(fault);
  node.replacement = { label, phase: 'leaving', killAtMicros, hasListened: listens(node), changesAddress, version };
  return true;
}

/** Moves a node's replacement to its next phase, if possible. Returns whether the deploy is done with the node. */
function advance(node: SimNode, world: World): boolean {
  const replacement = node.replacement!;
  if (replacement.phase === 'leaving' && node.isUp) {
    replacement.phase = 'stopping';
    world.results.tally.sometimes('effect/deploy');
    node.nodeKind.askToStop!(node.state);
  } else if (replacement.phase === 'stopping') {
    if (world.nowMicros >= replacement.killAtMicros) kill(node, world);
  } else if (replacement.phase === 'leaving' || node.hasExited || isReady(node)) {
    node.replacement = undefined;
  }
  return node.replacement === undefined;
}

function kill(node: SimNode, world: World): void {
  world.tracer?.within('note', {
    node: node.name,
    data: 'is still running at the end of its grace period, so it gets SIGKILL',
  });
  world.results.tally.sometimes('fault/deploy-had-to-kill');
  killProcess(node, world);
  endOutage(node, world);
}

function isReady(node: SimNode): boolean {
  return node.isUp && (!node.replacement!.hasListened || listens(node));
}

function listens({ nodeKind, state }: SimNode): boolean {
  return (nodeKind.inspector.statusOf?.(state).ports.length ?? 0) > 0;
}
