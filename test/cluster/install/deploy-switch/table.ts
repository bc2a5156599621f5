/** The installations of upstream that are switched to ours and back, and the ways by which each one is. */

/** What each way does is in ways.ts. */
export type Way =
  | 'Flux'
  | 'k0s'
  | '--switch'
  | '--switch beside a dead peer'
  | '--switch with an old webhook'
  | '--switch with consent to a loss'
  | 'refusal of an existing pool'
  | 'refusal of an invalid peer'
  | 'refusal of an AddressPool'
  | 'helm uninstall, then another range'

/** An installation of upstream. */
export interface Installation {
  readonly version: string
  readonly source: 'chart' | 'manifests'
  readonly mode: 'native' | 'frr' | 'frr-k8s'
  /** A Helm release that is not `metallb` in `metallb-system`. */
  readonly release?: { readonly name: string; readonly namespace: string }
}

export interface Row extends Installation {
  /** The test cluster that runs the row. */
  readonly cluster: 'deploy-switch' | 'switch-charts' | 'switch-manifests'
  /** They run one after another on the same installation. */
  readonly ways: readonly Way[]
}

export const ROWS: readonly Row[] = [
  { version: '0.16.2', source: 'chart', mode: 'frr-k8s', cluster: 'deploy-switch', ways: ['--switch'] },
  { version: '0.14.9', source: 'manifests', mode: 'frr', cluster: 'deploy-switch', ways: ['Flux', '--switch'] },
  {
    version: '0.15.2',
    source: 'chart',
    mode: 'frr',
    cluster: 'switch-charts',
    ways: ['--switch beside a dead peer'],
  },
  {
    version: '0.14.9',
    source: 'chart',
    mode: 'native',
    cluster: 'switch-charts',
    release: { name: 'lb', namespace: 'network' },
    ways: ['k0s', 'refusal of an existing pool', '--switch', 'helm uninstall, then another range'],
  },
  { version: '0.13.12', source: 'chart', mode: 'native', cluster: 'switch-charts', ways: ['Flux'] },
  {
    version: '0.15.2',
    source: 'manifests',
    mode: 'native',
    cluster: 'switch-manifests',
    ways: ['refusal of an invalid peer', '--switch with consent to a loss'],
  },
  {
    version: '0.13.12',
    source: 'manifests',
    mode: 'native',
    cluster: 'switch-manifests',
    ways: ['Flux', 'refusal of an AddressPool', '--switch with an old webhook'],
  },
]

/** The installation that the scenario `install-guards` edits. */
export const GUARDED_ROW: Installation = { version: '0.16.2', source: 'manifests', mode: 'native' }

/** What the scenario `switch-in-git` starts from. The chart's default mode is frr-k8s. */
export const MANAGED = {
  chart: { version: '0.16.2', source: 'chart', mode: 'frr-k8s' },
  manifests: { version: '0.16.2', source: 'manifests', mode: 'native' },
  manifestsWithFrr: { version: '0.16.2', source: 'manifests', mode: 'frr' },
} as const satisfies Record<string, Installation>

/** The guide shows the output of `--switch` for the first row. */
export const [SHOWN_SWITCH] = ROWS

/** Such as `0.15.2-chart-frr`. */
export const nameOf = ({ version, source, mode }: Installation): string => `${version}-${source}-${mode}`

export const rowsOf = (cluster: Row['cluster']): Row[] => ROWS.filter(row => row.cluster === cluster)
