/** Waits for the new Pods. In an upgrade, `metallbctl status` is also good while the old ones run. */
import { isPodReady } from '../../api/index.ts'
import type { Terminal } from '../../ports/index.ts'
import type { Cluster } from '../cluster.ts'
import { belongsTo, type Pod, type Workload } from '../objects.ts'
import type { Host } from '../request.ts'
import { isRolling } from '../running.ts'
import { CannotHeal } from './stuck-pods.ts'

type Target = Pick<Cluster, 'kubectl' | 'get' | 'downNodes'>

export async function waitForRollout(
  { terminal, clock }: Pick<Host, 'terminal' | 'clock'>,
  cluster: Target,
  workloads: readonly Workload[],
  nodeCount: number,
  stop?: Promise<Error>,
): Promise<void> {
  const rolling = workloads.filter(isRolling)
  const hasEnded = ({ kind, metadata }: Workload, deadline: number) =>
    cluster.kubectl(['rollout', 'status', `${kind}/${metadata.name}`, '--timeout=10s'], { stop }).then(
      () => true,
      failure => {
        if (failure instanceof CannotHeal || !/timed out|deadline exceeded/.test(failure.message)) throw failure
        if (clock.monotonic() > deadline) throw new Error(`the rollout of ${metadata.name} has not ended in time`)
        return false
      },
    )
  if (rolling.length === 0) return
  await terminal.step(`waiting for ${rolling.map(({ metadata }) => metadata.name).join(', ')}`, async () => {
    for (const workload of rolling) {
      // Speakers are replaced one at a time.
      const deadline = clock.monotonic() + (3 + nodeCount) * 60_000
      while (!(await hasEnded(workload, deadline))) await deletePodsOfDownNodes(terminal, cluster, workload)
    }
  })
}

/**
 * A node that is off never confirms the end of its Pod, and Kubernetes replaces no other Pod until then. A Pod that is
 * ready stays: a speaker also serves on a node that is not ready for another reason, such as its CNI.
 */
async function deletePodsOfDownNodes(terminal: Terminal, cluster: Target, workload: Workload): Promise<void> {
  const down = await cluster.downNodes()
  if (down.length === 0) return
  for (const pod of await cluster.get<Pod>('pods')) {
    const node = pod.spec?.nodeName ?? ''
    if (!belongsTo(pod, workload) || !down.includes(node) || isPodReady(pod)) continue
    await cluster.kubectl(['delete', `pod/${pod.metadata.name}`, '--force', '--ignore-not-found'])
    terminal.print(`\n  deleted pod/${pod.metadata.name}, because ${node} is not ready`)
  }
}
