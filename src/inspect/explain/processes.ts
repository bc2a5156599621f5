/** Says why a Pod of MetalLB is not working. */
import type { PodResource } from '../../api/index.ts'
import { type Reason, worded } from '../../core/reasons/reason.ts'
import { times } from '../../core/text/words.ts'

/** Why the process in a Pod cannot be working. Undefined if there is no such sign. */
export function whyIdle({ metadata, status = {} }: PodResource): Reason | undefined {
  const { phase = 'Running', conditions = [] } = status
  const ready = conditions.find(({ type }) => type === 'Ready')
  if (phase === 'Running' && (ready === undefined || ready.status === 'True')) return undefined
  const statement = phase === 'Running' ? 'is not ready' : `is ${phase}`
  const { namespace, name } = metadata
  const cause = causeIn(status)
  return {
    code: 'podNotReady',
    ...worded({ statement, ...(cause && { cause }) }),
    object: { kind: 'Pod', ...(namespace && { namespace }), name },
  }
}

/** What Kubernetes says about a Pod that does not run: a container that does not start, or no node for it. */
function causeIn({ containerStatuses = [], conditions = [] }: NonNullable<PodResource['status']>): string | undefined {
  for (const { name, restartCount, state, lastState } of containerStatuses) {
    const ended = state?.terminated ?? lastState?.terminated
    const [why, more] = [state?.waiting?.reason ?? ended?.reason, state?.waiting?.message]
    if (why === undefined || why === 'ContainerCreating') continue
    const exit = ended?.exitCode === undefined ? '' : `, exit code ${ended.exitCode}`
    return `container ${name} ${why}${more ? ` (${more})` : ''}${exit}, ${times(restartCount, 'restarted')}`
  }
  const failed = conditions.find(({ status, message }) => status === 'False' && message)
  return failed?.message
}
