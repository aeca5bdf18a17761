/**
 * A rolling deploy, in the order of Kubernetes. An instance leaves the name of its group, gets SIGTERM a moment later, and
 * SIGKILL after the grace period. Its successor starts when it has ended. The next instance follows when the whole group
 * is ready, so deploys that overlap never stop two instances at once.
 */
import { endOutage, killProcess } from '../../engine/node/node-life.ts';
import type { SimNode } from '../../engine/node/sim-node.ts';
import type { World } from '../../engine/world.ts';
import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import { MILLISECOND, SECOND, type Micros } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { findUnknownVersion } from './crashes.ts';

/** An instance whose grace period would not end before `until` is left alone. */
export interface DeployFault extends FaultWindow {
  readonly kind: 'deploy';
  readonly nodes: readonly Target[];
  readonly graceMicros?: Micros;
  readonly changesAddress?: boolean;
  readonly version?: string;
}

/** The default of Kubernetes. */
export const USUAL_GRACE: Micros = 30 * SECOND;
/** The deploy looks at its instances this often. */
const STEP_MICROS: Micros = 100 * MILLISECOND;

export const deploy: FaultDefinition<DeployFault> = {
  kind: 'deploy',
  needsItsEnd: true,
  family: 'processes',
  summary: 'one process after the other gets SIGTERM, then SIGKILL if it has not ended, and starts again',
  source: 'Kubernetes: rolling updates, and the termination of pods',
  fields: [
    NODES_FIELD,
    {
      name: 'graceMicros',
      type: 'micros',
      default: null,
      description: 'time from SIGTERM to SIGKILL',
      details: 'absent: 30 s, or half the duration of the fault if that is less',
    },
    { name: 'changesAddress', type: 'flag', default: false, description: 'each node gets a new IP address' },
    {
      name: 'version',
      type: 'text',
      default: null,
      description: 'the version that starts',
      details: 'absent: the same one',
    },
  ],
  needs: 'signals',
  impairs: ({ nodes }) => nodes,
  problem: ({ nodes, version }, world) =>
    version === undefined ? undefined : findUnknownVersion(nodes, version, world),
  inWords(fault, namesOf) {
    const { nodes, changesAddress = false, version } = fault;
    const begin = `a deploy of ${namesOf(nodes)}${nodes.length > 1 ? ' in turn' : ''} begins`;
    const graceSeconds = Math.round(graceOf(fault) / MILLISECOND) / (SECOND / MILLISECOND);
    const start = `${version === undefined ? '' : ` as version ${version}`}${changesAddress ? ' with a new address' : ''}`;
    return `${begin}; SIGTERM will follow, SIGKILL ${graceSeconds}s after it, then a new start${start}`;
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

/** `position` says whose turn it is. */
function takeStep(fault: DeployFault, position: number, nodes: readonly SimNode[], world: World): void {
  const node = nodes[position];
  if (node === undefined) return;
  const label = world.faults.labelOf(fault);
  const isDone = node.replacement?.label === label ? advance(node, world) : !tryToStart(fault, node, world);
  world.faults.scheduleStep(fault, world.nowMicros + STEP_MICROS, isDone ? position + 1 : position);
}

/** Takes the node out of rotation, if its group is ready. Returns false if the deploy leaves the node alone. */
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

/** Returns whether the successor is ready. */
function advance(node: SimNode, world: World): boolean {
  const replacement = node.replacement!;
  if (replacement.phase === 'leaving' && node.isUp) {
    replacement.phase = 'stopping';
    world.sometimes('effect/deploy');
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
    data: 'still runs at the end of its grace period, and gets SIGKILL',
  });
  world.sometimes('fault/deploy-had-to-kill');
  killProcess(node, world);
  endOutage(node, world);
}

function isReady(node: SimNode): boolean {
  return node.isUp && (!node.replacement!.hasListened || listens(node));
}

function listens({ nodeKind, state }: SimNode): boolean {
  return (nodeKind.inspector.statusOf?.(state).ports.length ?? 0) > 0;
}
