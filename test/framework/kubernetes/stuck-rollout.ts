/** A rollout that waits for an image that does not exist, as after a typo. It is in the default namespace. */
import { isPodReady, pods } from '../../../src/api/index.ts'
import { until } from '../until.ts'
import { kube, kubectl } from './cluster.ts'

const podsOfApp = (app: string) => kube.list(pods, { namespace: 'default', labelSelector: `app=${app}` })

/** The workload's container must be named `web`. Its strategy lets all old Pods run on. */
export async function startStuckRollout(kind: 'daemonset' | 'deployment', app: string): Promise<void> {
  const workload = ['--namespace=default', `${kind}/${app}`]
  const containers = [{ name: 'web', image: 'missing', imagePullPolicy: 'Never' }]
  const spec = {
    [kind === 'daemonset' ? 'updateStrategy' : 'strategy']: { rollingUpdate: { maxSurge: 1, maxUnavailable: 0 } },
    template: { spec: { containers } },
  }
  await kubectl('rollout', 'status', '--timeout=4m', ...workload)
  await kubectl('patch', ...workload, '--patch', JSON.stringify({ spec }))
  await until(async () => !(await podsOfApp(app)).every(isPodReady), `a new Pod of ${app}`)
}

/** The number of Pods with the old image that are not being deleted. */
export async function countOldPods(app: string): Promise<number> {
  const old = (await podsOfApp(app)).filter(({ spec }) => spec?.containers?.[0]?.image !== 'missing')
  return old.filter(({ metadata }) => metadata.deletionTimestamp === undefined).length
}
