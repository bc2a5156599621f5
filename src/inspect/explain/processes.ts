/** Finds MetalLB's processes by their Pods. */
import type { PodResource } from '../../api/index.ts'
import type { Reason } from '../../core/reason.ts'

export type Component = 'controller' | 'speaker'

const HELM_COMPONENT = 'app.kubernetes.io/component'

/** Supports the labels of both kinds of manifests. */
export function podsOf(component: Component, pods: readonly PodResource[] = []): PodResource[] {
  return pods.filter(({ metadata: { labels = {} } }) => [labels.component, labels[HELM_COMPONENT]].includes(component))
}

/** Nodes with a speaker, ready or not. Undefined if no such Pod is known. */
export function speakerNodes(pods: readonly PodResource[] | undefined): ReadonlySet<string> | undefined {
  const nodes = podsOf('speaker', pods)
    .filter(({ status }) => status?.phase === undefined || status.phase === 'Running')
    .flatMap(({ spec }) => spec?.nodeName ?? [])
  return nodes.length === 0 ? undefined : new Set(nodes)
}

/** Why the process in a Pod cannot be working. Undefined if there is no such sign. */
export function whyIdle({ metadata, status = {} }: PodResource): Reason | undefined {
  const { phase = 'Running', conditions = [] } = status
  const ready = conditions.find(({ type }) => type === 'Ready')
  if (phase === 'Running' && (ready === undefined || ready.status === 'True')) return undefined
  const message = phase === 'Running' ? 'is not ready' : `is ${phase}`
  const { namespace, name } = metadata
  const cause = causeIn(status)
  return {
    code: 'podNotReady',
    message: cause === undefined ? message : `${message}: ${cause}`,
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
    return `container ${name} ${why}${more ? ` (${more})` : ''}${exit}, restarted ${restartCount} times`
  }
  const failed = conditions.find(({ status, message }) => status === 'False' && message)
  return failed?.message
}

/** `--lb-class` of the component. Undefined if its Pods do not show their arguments. */
export function lbClassOf(component: Component, pods: readonly PodResource[] | undefined): string | undefined {
  const [args] = podsOf(component, pods).flatMap(({ spec }) => spec?.containers?.map(({ args = [] }) => args) ?? [])
  if (args === undefined) return undefined
  const index = args.findLastIndex(arg => /^--?lb-class(=|$)/.test(arg))
  if (index < 0) return ''
  return args[index]!.includes('=') ? args[index]!.replace(/^[^=]*=/, '') : args[index + 1]
}
