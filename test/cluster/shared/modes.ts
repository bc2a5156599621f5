/** What the scenarios that change the BGP mode have in common. */
import { daemonSets } from '../../../src/api/index.ts'
import { addressesOf, configure, kube, NAMESPACE, plan, rolledOut } from '../../framework/kubernetes/cluster.ts'
import { bgpGuide } from '../../framework/routers/bgp-router.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { until } from '../../framework/until.ts'
import { serviceYaml, webServers } from '../../framework/workloads/index.ts'

export type Mode = 'native' | 'frr' | 'frr-k8s'

type Change = readonly [from: Mode, to: Mode]

/** Each tool enters and leaves every mode, and together they take every direction. */
export const CHANGES: Readonly<Record<'operator' | 'helm', readonly Change[]>> = {
  operator: [
    ['native', 'frr-k8s'],
    ['frr-k8s', 'frr'],
    ['frr', 'native'],
  ],
  helm: [
    ['native', 'frr'],
    ['frr', 'frr-k8s'],
    ['frr-k8s', 'native'],
  ],
}

/** While the containers of FRR start, a busy machine can hold up the other node for seconds. */
const BFD_MS = 2500

/** Applies the BGP guide's configuration and a Service, and returns its address. */
export async function serveByBgp(): Promise<string> {
  await configure(bgpGuide(BFD_MS) + webServers('web') + serviceYaml('web', 'web'))
  return (await addressesOf('web'))[0]!
}

export async function hasBfdWithEveryNode(router: Frr): Promise<void> {
  await until(async () => {
    const sessions = await router.json<{ peer: string; status: string }[]>('show bfd peers')
    return plan.nodes.every(({ address }) => sessions.some(({ peer, status }) => peer === address && status === 'up'))
  }, 'a BFD session with every node')
}

/** Waits until all speakers have this mode, and frr-k8s runs only if they use it. */
export async function runsMode(mode: Mode): Promise<void> {
  await until(async () => {
    const all = await kube.list(daemonSets, { namespace: NAMESPACE })
    const containers = all.flatMap(({ spec }) => spec.template.spec.containers)
    const variables = containers.find(({ name }) => name === 'speaker')?.env
    const type = variables && (variables.find(({ name }) => name === 'METALLB_BGP_TYPE')?.value ?? 'native')
    return type === mode && all.length === (mode === 'frr-k8s' ? 2 : 1)
  }, `the DaemonSets of ${mode} mode`)
  await rolledOut()
}
