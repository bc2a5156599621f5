/** Fills the only node with the CPU request of a user's Pod. */
import { pods } from '../../../src/api/index.ts'
import { millicoresOf } from '../../../src/install/objects.ts'
import { apply, kube, kubectl } from '../../framework/kubernetes/cluster.ts'

const FILLER = { namespace: 'default', name: 'filler' }

export const removeFiller = () => kubectl('delete', 'pod/filler', '--namespace=default', '--ignore-not-found')
export const isFillerThere = async () => (await kube.list(pods)).some(({ metadata }) => metadata.name === FILLER.name)

/** The CPU requests of the Pods that `kubectl get` finds with these options, sorted. */
export async function requests(...options: string[]): Promise<string[]> {
  const path = 'jsonpath={.items[*].spec.containers[*].resources.requests.cpu}'
  return (await kubectl('get', 'pods', ...options, '-o', path)).split(' ').filter(Boolean).sort()
}

/** The Pod never starts, and holds all the room that was left, except for `spare` millicores. */
export async function fillNode(spare = 0): Promise<void> {
  let free = millicoresOf(await kubectl('get', 'node/node1', '-o', 'jsonpath={.status.allocatable.cpu}'))
  for (const request of await requests('--all-namespaces', '--field-selector=status.phase!=Succeeded'))
    free -= millicoresOf(request)
  const resources = { requests: { cpu: `${free - spare}m` } }
  const containers = [{ name: 'none', image: 'none', imagePullPolicy: 'Never', resources }]
  const spec = { terminationGracePeriodSeconds: 0, containers }
  await apply(JSON.stringify({ apiVersion: 'v1', kind: 'Pod', metadata: FILLER, spec }))
  await kubectl('wait', '--for=condition=PodScheduled', 'pod/filler', '--namespace=default')
}
