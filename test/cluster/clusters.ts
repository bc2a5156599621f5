/** The test clusters, and the scenarios that each of them runs. */
import type { ClusterOptions } from '../framework/kubernetes/setup/start.ts'
import { GUARDED_ROW, type Installation, MANAGED, type Row, rowsOf } from './install/deploy-switch/table.ts'

export interface TestCluster extends ClusterOptions {
  /** The images that it needs beside ours. With `none`, the nodes do not get ours. */
  readonly images?: 'frr' | 'upstream' | 'none'
  readonly scenarios: readonly string[]
  /** What the scenario `deploy-switch` runs. The nodes get the images of these rows. */
  readonly rows?: readonly Row[]
  /** Further installations of upstream whose images the nodes get. */
  readonly installations?: readonly Installation[]
}

/** The oldest Kubernetes that we test. kube-proxy's nftables mode is still alpha there. */
const OLDEST = { kubernetes: '1.30', proxy: 'iptables' } as const

/** The clusters `main`, `switch`, `last-release` and `deploy` show rollouts with the shipped probes. */
const QUICK = { proxy: 'nftables', hasQuickProbes: true } as const

function switchCluster(name: Row['cluster']): TestCluster {
  return { name, nodes: 2, proxy: 'nftables', images: 'none', scenarios: ['deploy-switch'], rows: rowsOf(name) }
}

export const CLUSTERS: readonly TestCluster[] = [
  {
    name: 'main',
    nodes: 3,
    proxy: 'nftables',
    scenarios: ['helm-newest', 'containers', 'traffic', 'dead-node', 'stopped-node'],
  },
  { name: 'switch', nodes: 2, proxy: 'nftables', scenarios: ['helm-upgrade', 'return-path'] },
  { name: 'last-release', nodes: 2, proxy: 'nftables', scenarios: ['last-release'] },
  { name: 'health', nodes: 3, proxy: 'nftables', scenarios: ['releases', 'node-health', 'flaps', 'second-faults'] },
  { name: 'iptables', nodes: 2, ...QUICK, proxy: 'iptables', scenarios: ['return-path', 'lifecycle'] },
  { name: 'frr', nodes: 1, ...QUICK, images: 'frr', scenarios: ['frr', 'frr-k8s', 'operator', 'all-in-one'] },
  {
    name: 'k3s',
    nodes: 2,
    proxy: 'iptables',
    isLikeK3s: true,
    apiPort: 16443,
    scenarios: ['enforced-policies', 'k3s-like'],
  },
  { name: 'api', nodes: 1, ...QUICK, scenarios: ['kube-api', 'console', 'sequences', 'files'] },
  { name: 'deploy', nodes: 3, proxy: 'nftables', images: 'none', scenarios: ['deploy'] },
  {
    name: 'deploy-one',
    nodes: 1,
    ...QUICK,
    images: 'none',
    scenarios: ['deploy-kubeconfig', 'deploy-registry'],
  },
  { name: 'deploy-twice', nodes: 1, proxy: 'nftables', images: 'none', scenarios: ['deploy-twice'] },
  { name: 'deploy-plan', nodes: 1, ...QUICK, images: 'none', scenarios: ['deploy-plan'] },
  { name: 'package', nodes: 2, ...QUICK, images: 'none', scenarios: ['release-package'] },
  {
    name: 'guards',
    nodes: 1,
    ...QUICK,
    images: 'none',
    scenarios: ['install-guards', 'install-guards-helm'],
    installations: [GUARDED_ROW],
  },
  {
    name: 'always-pull',
    nodes: 1,
    proxy: 'nftables',
    images: 'none',
    alwaysPulls: true,
    scenarios: ['always-pull', 'unedited-upstream'],
  },
  switchCluster('deploy-switch'),
  switchCluster('switch-charts'),
  switchCluster('switch-manifests'),
  {
    name: 'switch-git',
    nodes: 2,
    proxy: 'nftables',
    scenarios: ['switch-in-git'],
    installations: Object.values(MANAGED),
  },
  { name: 'second-day', nodes: 1, ...QUICK, scenarios: ['second-day'] },
  { name: 'oldest', nodes: 3, ...OLDEST, scenarios: ['traffic', 'dead-node'] },
  { name: 'oldest-deploy', nodes: 3, ...OLDEST, images: 'none', scenarios: ['deploy-node-off'] },
  { name: 'install', nodes: 1, ...QUICK, scenarios: ['helm', 'install-guide'] },
  {
    name: 'connections',
    nodes: 3,
    proxy: 'nftables',
    // The last one leaves node2 with another address.
    scenarios: ['open-connections', 'keep-connections', 'no-fail-back', 'returning-node'],
  },
  {
    name: 'servers',
    nodes: 3,
    servers: 3,
    hasNewerEtcd: true,
    proxy: 'nftables',
    scenarios: ['avoid-dead-nodes', 'ingress'],
  },
  { name: 'goaway', nodes: 3, servers: 3, goawayChance: 0.02, proxy: 'nftables', scenarios: ['goaway'] },
  { name: 'workers', nodes: 3, proxy: 'iptables', scenarios: ['keep-connections', 'zone-hints'] },
  { name: 'pair', nodes: 2, proxy: 'iptables', scenarios: ['ping', 'avoid-dead-nodes'] },
  {
    name: 'firewalls',
    nodes: 2,
    proxy: 'nftables',
    images: 'frr',
    scenarios: ['ping', 'test-command-frr-k8s', 'firewalls'],
  },
  { name: 'planes', nodes: 3, proxy: 'nftables', scenarios: ['shared-address', 'data-planes'] },
  {
    name: 'addresses',
    nodes: 1,
    ...QUICK,
    scenarios: ['last-address', 'undone-mistakes', 'commits', 'protected-pool', 'other-writer', 'restored-etcd'],
  },
  { name: 'diagnose', nodes: 3, proxy: 'nftables', scenarios: ['diagnose'] },
  { name: 'values', nodes: 1, ...QUICK, scenarios: ['removal', 'helm-configuration', 'install-status'] },
  {
    name: 'versions',
    nodes: 1,
    ...QUICK,
    scenarios: ['helm-versions', 'helm-guards', 'helm-deletions', 'full-node'],
  },
  { name: 'upstream', nodes: 3, ...QUICK, images: 'upstream', scenarios: ['upstream-programs'] },
  { name: 'access', nodes: 2, proxy: 'nftables', scenarios: ['dhcp', 'permissions', 'missing-parts', 'ipv6-prefix'] },
  { name: 'rollout', nodes: 3, proxy: 'nftables', scenarios: ['rollout', 'test-command', 'backend-endpoints'] },
  { name: 'forecast', nodes: 3, proxy: 'nftables', scenarios: ['forecast'] },
  {
    name: 'records',
    nodes: 2,
    ...QUICK,
    scenarios: ['safe-defaults', 'patch-policies', 'only-images', 'service-records'],
  },
  { name: 'audit-log', nodes: 3, ...QUICK, images: 'frr', scenarios: ['audit-log'] },
  {
    name: 'modes',
    nodes: 2,
    proxy: 'nftables',
    images: 'frr',
    scenarios: ['operator-modes', 'helm-modes', 'upstream-operator'],
  },
]
