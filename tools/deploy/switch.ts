/** What a switch from another installation has in common for Helm and for manifests. */
import { containerOf } from '../../src/inspect/source/index.ts'
import { error, type Finding, note } from './checks.ts'
import type { Cluster } from './cluster.ts'
import { IMAGES, NO_REGISTRY } from './images.ts'
import { podOf, type Running } from './running.ts'

/** Without high availability, our faster default would break connections in pauses that upstream waits out. */
export const DETECTION = { flag: 'failure-detection-time', value: '4s' } as const

export const DETECTION_NOTE = note(
  `the speakers get --${DETECTION.flag}=${DETECTION.value}, so that short pauses move no address, as with upstream`,
)

export function needsSwitch(what: string): Error {
  return new Error(
    `MetalLB is already installed (${what}), and not by this command. ` +
      'To take it over while Services keep their addresses, run: npm run deploy -- --switch',
  )
}

export async function validateLive(cluster: Cluster, bgpMode: string): Promise<Finding> {
  return cluster.metallbctl('validate', '--live', `--bgp-mode=${bgpMode}`).then(
    output => note(`the configuration in the cluster was checked:\n${output.trim()}`),
    ({ message }) => error(`the configuration in the cluster must be valid before the switch:\n${message}`),
  )
}

/** The refusal to change an installation, with what the user can do instead. */
export function leftAlone(reason: string, running: Running, registry: string | undefined): Error {
  return new Error(
    [
      `${reason}, so this command leaves it alone.`,
      `First run: npm run deploy -- --images-only${registry ? ` --registry ${registry}` : ''}`,
      'Then put this into Git, with the TAG that it prints:',
      '',
      ...linesForGit(running, registry ?? NO_REGISTRY),
    ].join('\n'),
  )
}

function linesForGit({ main }: Running, registry: string): string[] {
  if (main.metadata.ownerReferences?.length)
    return [
      '# Replace the operator: docs/guide/operator.md#replace-upstreams-operator',
      '# These are the images for deploy/operator/operator.yaml:',
      ...IMAGES.map(name => `${registry}/${name}:TAG`),
    ]
  const guide = 'docs/guide/install.md#replace-only-the-images'
  if (main.metadata.labels?.['helm.sh/chart'])
    return [
      `# In the chart's values: ${guide}`,
      ...IMAGES.map(name => `${name}: { image: { repository: ${registry}/${name}, tag: TAG } }`),
    ]
  const former = containerOf(podOf(main))?.image?.replace(/\/[^/]*$/, '')
  return [
    `# In the kustomization: ${guide}`,
    'images:',
    ...IMAGES.map(name => `  - { name: ${former}/${name}, newName: ${registry}/${name}, newTag: TAG }`),
  ]
}
