/** What a change to frr-k8s mode has to wait for. */
import { bgpPeers, type DaemonSetResource } from '../../api/index.ts'
import type { KubeObject } from '../../core/object.ts'
import type { KubeApi } from '../../ports/index.ts'
import type { InstallProblem } from './conditions.ts'
import { FRR_K8S } from './desired.ts'

/** The desired speaker, if it changes to frr-k8s mode: its node would have no routes until frr-k8s has started there. */
export function speakerAfterFrrK8s(
  desired: readonly KubeObject[],
  running?: DaemonSetResource,
): KubeObject | undefined {
  const named = (name: string) => desired.find(({ kind, metadata }) => kind === 'DaemonSet' && metadata.name === name)
  if (running === undefined || named(FRR_K8S) === undefined) return undefined
  const variables = running.spec.template.spec.containers.flatMap(({ env = [] }) => env)
  const usesIt = variables.some(({ name, value }) => name === 'METALLB_BGP_TYPE' && value === 'frr-k8s')
  return usesIt ? undefined : named('speaker')
}

/** The bfdd of frr-k8s opens the BFD ports as it starts. It takes them from FRR mode, and fails beside native mode. */
export async function bfdProblem(kube: KubeApi, namespace: string): Promise<InstallProblem | undefined> {
  const peer = (await kube.list(bgpPeers, { namespace })).find(({ spec }) => spec?.bfdProfile)
  if (peer === undefined) return undefined
  const remedy = 'remove bfdProfile from the BGPPeers until the mode has changed'
  const message = `BGPPeer ${peer.metadata.name} uses BFD, whose ports frr-k8s needs on all nodes at once: ${remedy}`
  return { reason: 'BFDInUse', message }
}
