/** Waits for the new Pods. In an upgrade, `metallbctl status` is also good while the old ones run. */
import { isPodReady, type PodResource } from '../../src/api/index.ts'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import { step } from '../step.ts'
import { error, type Finding, warning } from './checks.ts'
import { isReady, type Node, type Target, type Workload } from './cluster.ts'
import { isWorkload } from './running.ts'

const isRolling = ({ spec }: Workload) => spec.updateStrategy?.type !== 'OnDelete'

export function* checkRollout(objects: readonly KubeObject[], nodes: readonly Node[]): Iterable<Finding> {
  const down = nodes.find(node => !isReady(node))?.metadata.name
  for (const workload of objects.filter(isWorkload).filter(({ kind }) => kind === 'DaemonSet')) {
    const { name } = workload.metadata
    const toleratesAll = workload.spec.template.spec.tolerations?.some(
      ({ key, effect }) => !key && (!effect || effect === 'NoSchedule'),
    )
    if (!isRolling(workload)) yield warning(`${name} has the update strategy OnDelete: replace its Pods yourself`)
    else if (down && toleratesAll)
      yield error(
        `${name} tolerates every taint, so its rollout would wait for ${down}: ` +
          'repair or delete that node. For a new node, --images-only is enough',
      )
  }
}

export async function waitForRollout(cluster: Target, objects: readonly KubeObject[], nodeCount: number) {
  for (const workload of objects.filter(isWorkload).filter(isRolling)) {
    const { kind, metadata } = workload
    // Speakers are replaced one at a time.
    const deadline = Date.now() + (3 + nodeCount) * 60_000
    const hasEnded = () =>
      cluster.kubectl(['rollout', 'status', `${kind}/${metadata.name}`, '--timeout=10s']).then(
        () => true,
        failure => {
          if (Date.now() > deadline || !/timed out|deadline exceeded/.test(failure.message)) throw failure
          return false
        },
      )
    await step(`waiting for ${metadata.name}`, async () => {
      while (!(await hasEnded())) await deleteStuckPods(cluster, workload)
    })
  }
}

/**
 * A node that is off never confirms the end of its Pod, and Kubernetes replaces no other Pod until then. A Pod that is
 * ready stays: a speaker also serves on a node that is not ready for another reason, such as its CNI.
 */
async function deleteStuckPods(cluster: Target, { spec }: Workload): Promise<void> {
  const down = await cluster.downNodes()
  if (down.length === 0) return
  const labels = Object.entries(spec.selector!.matchLabels!).map(pair => pair.join('='))
  const list = await cluster.kubectl(['get', 'pods', `--selector=${labels.join()}`, '--output=json'])
  for (const pod of JSON.parse(list).items as PodResource[]) {
    const node = pod.spec?.nodeName ?? ''
    if (!down.includes(node) || isPodReady(pod)) continue
    await cluster.kubectl(['delete', `pod/${pod.metadata.name}`, '--force', '--ignore-not-found'])
    console.log(`\n  deleted pod/${pod.metadata.name}, because ${node} is not ready`)
  }
}
