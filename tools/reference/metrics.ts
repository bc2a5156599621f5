import * as tables from '../../src/ports/metric-table.ts'
import { code, table } from './markdown.ts'
import { ADDED, marked } from './upstream.ts'

const HEADINGS: Record<keyof typeof tables, string> = {
  CONTROLLER_METRICS: 'Controller',
  SPEAKER_METRICS: 'Speaker',
  LAYER2_METRICS: 'Speaker: layer 2',
  BGP_METRICS: 'BGP, in native and FRR mode',
  BGP_GATEWAY_METRICS: 'BGP with default gateways, in every mode',
  NATIVE_BGP_METRICS: 'BGP, in native mode only',
  BFD_METRICS: 'BFD, in native and FRR mode',
  NATIVE_BFD_METRICS: 'BFD, in native mode only',
  DHCP_LEASE_METRICS: 'Controller, if a pool uses DHCP',
  DHCP_CLIENT_METRICS: 'Speaker, if a pool uses DHCP',
  CONFIG_METRICS: 'Configuration, in controller and speaker',
  RETURN_PATH_METRICS: 'Return path',
  KEEP_CONNECTIONS_METRICS: 'Keeping connections',
  AVOID_DEAD_NODES_METRICS: 'Avoiding dead nodes',
  PING_METRICS: 'Ping',
  PROCESS_METRICS: 'Every daemon',
}

export function metricsPage(): string[] {
  const all = { ...tables }
  const sections = Object.entries(HEADINGS).flatMap(([key, heading]) => {
    const rows = Object.values(all[key as keyof typeof all]).map(({ name, type, labels = [], help }) => [
      marked(name),
      type!,
      labels.map(code).join(', '),
      help,
    ])
    return [`## ${heading}`, table(['metric', 'type', 'labels', 'meaning'], rows)]
  })
  return [
    '# Metrics',
    'Each daemon serves `/metrics` by HTTPS on its [`--port`](flags.md), to a token that may `get` that URL. ' +
      `[Monitoring](../guide/monitoring.md) has alerts and dashboards. ${ADDED}`,
    'In FRR mode the container `frr-metrics` serves the metrics of BGP and BFD. ' +
      'In frr-k8s mode frr-k8s does, as `frrk8s_*`. ' +
      'In native mode only peers in a VRF have the label `vrf`.',
    ...sections,
  ]
}
