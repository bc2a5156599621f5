/** What the scenarios that change the BGP mode have in common. */
import { daemonSets } from '../../src/api/index.ts'
import { BGP_GUIDE } from '../e2e/bgp-router.ts'
import { serviceYaml } from '../e2e/harness.ts'
import { addressesOf, configure, kube, kubectl, NAMESPACE, rolledOut, webServers } from './cluster.ts'
import { until } from './until.ts'

export type Mode = 'native' | 'frr' | 'frr-k8s'

/** Every direction once. Each begins where the one before ends. */
export const CHANGES: readonly (readonly [from: Mode, to: Mode])[] = [
  ['native', 'frr-k8s'],
  ['frr-k8s', 'frr'],
  ['frr', 'frr-k8s'],
  ['frr-k8s', 'native'],
  ['native', 'frr'],
  ['frr', 'native'],
]

/** Applies the BGP guide's configuration and a Service, and returns its address. */
export async function serveByBgp(): Promise<string> {
  await configure(BGP_GUIDE + webServers('web') + serviceYaml('web', 'web'))
  return (await addressesOf('web'))[0]!
}

export const BFD_REFUSAL = /BGPPeer tor uses BFD.*remove bfdProfile/

/** Follows that advice. */
export async function withoutBfd(change: () => Promise<void>): Promise<void> {
  await kubectl('patch', 'bgppeer/tor', '--type=merge', '--patch={"spec": {"bfdProfile": null}}')
  await change()
  await configure(BGP_GUIDE)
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
