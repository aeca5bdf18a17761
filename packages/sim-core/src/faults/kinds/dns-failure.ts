import { NODES_FIELD, type FaultWindow, type Target } from '../../values/fault-data.ts';
import type { FaultDefinition } from '../fault-definition.ts';
import { drawNodes } from '../fault-drawing.ts';

export interface DnsFailureFault extends FaultWindow {
  readonly kind: 'dns-failure';
  readonly nodes: readonly Target[];
}

export const dnsFailure: FaultDefinition<DnsFailureFault> = {
  kind: 'dns-failure',
  family: 'links',
  summary: 'the nodes cannot look up host names',
  source: 'Kubernetes: lookups that time out when the DNS service is overloaded (EAI_AGAIN)',
  fields: [NODES_FIELD],
  needs: 'dns',
  takesEffectImmediately: true,
  draw(drawing) {
    const { at, until } = drawing;
    return [{ kind: 'dns-failure', nodes: drawNodes(drawing), at, until }];
  },
  applyToNode(_fault, node) {
    node.resolvesNames = false;
  },
};
