/** One Service by layer 2, which must answer before and after each run of the installer. */
import { SERVICE_RANGE } from '../../../src/lab/index.ts'
import { addressesOf, apply, owner, reach } from '../../framework/kubernetes/cluster.ts'
import { until } from '../../framework/until.ts'
import { layer2Yaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'
import type { Upstream } from './deploy-switch/upstream.ts'

export async function serve(upstream: Upstream): Promise<void> {
  await upstream.configure(layer2Yaml('lan', SERVICE_RANGE))
  await apply(webServers('web') + serviceYaml('web', 'web'))
  await isServed()
}

export async function isServed(): Promise<void> {
  const [address = ''] = await addressesOf('web')
  await until(() => owner(address), 'the node to answer ARP')
  await reach(address)
}
