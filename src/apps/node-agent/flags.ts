import { commonFlags } from '../common-flags.ts'
import type { FlagSpecs, FlagValues } from '../flags.ts'

const { 'pprof-bind-address': _, ...shared } = commonFlags

export const nodeAgentFlags = {
  ...shared,
  // The speaker has the usual ports on the same node.
  port: { ...shared.port, default: 9122 },
  'health-probe-port': { ...shared['health-probe-port'], default: 17474 },
  'node-name': { type: 'string', default: '', env: 'METALLB_NODE_NAME', help: 'name of this Kubernetes node' },
  'return-path': { type: 'bool', default: true, help: 'send replies to the router that the request came from' },
  'keep-connections-port': {
    type: 'int',
    default: 0,
    help: 'pass packets of open connections to the node that has them; nodes find each other on this UDP port; 0: off',
  },
  'avoid-dead-nodes-port': {
    type: 'int',
    default: 0,
    help: 'send no new connection to the Pods of a dead node; the speaker names it on this UDP port; 0: off',
  },
  ping: { type: 'bool', default: false, help: 'answer ping for the addresses of Services, and refuse unused ports' },
  'mark-mask': {
    type: 'string',
    default: '0x7c',
    help: '1 to 8 adjacent bits of the packet and conntrack marks that nothing else on the node uses',
  },
  'first-table': { type: 'int', default: 7900, help: 'first routing table; each value of the mark bits has one' },
  'rule-priority': { type: 'int', default: 90, help: 'priority of the routing rules; the next one is used too' },
} as const satisfies FlagSpecs

export type NodeAgentFlags = FlagValues<typeof nodeAgentFlags>
