/** Addresses from dnsmasq on the router, with the CRD and the permissions of the chart. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { unusedPermissions } from '../../framework/deploy/granted.ts'
import { CHART } from '../../framework/deploy/helm.ts'
import { eventually } from '../../framework/eventually.ts'
import {
  apply,
  configure,
  emptyCluster,
  kube,
  kubectl,
  metallbctl,
  NAMESPACE,
  owner,
  reach,
  rolledOut,
  router,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { DhcpScene, dhcpPoolYaml } from '../../framework/lab/dhcp-lab.ts'
import { answersAlone } from '../../framework/traffic/load.ts'
import { until } from '../../framework/until.ts'
import { resourceYaml, webServers } from '../../framework/workloads/index.ts'
import { Audit } from '../shared/audit.ts'

// Each test starts with what the one before has left.
describe('addresses by DHCP', () => {
  const scene = new DhcpScene({ kube, apply, router }, 'dnsmasq')
  let audit: Audit

  /** The server refuses the renewal of addresses outside the range. */
  const serve = (first: number, last: number) => scene.server.start({ range: [first, last], renewSeconds: 10 })
  const diagnose = async () => (await metallbctl('diagnose', 'service', 'default/web', '--verbose')).stdout
  const hasNoOwner = (address: string) =>
    until(async () => (await owner(address)) === undefined, `no node to answer for ${address}`)

  async function announceFrom(node: string): Promise<string> {
    const spec = { nodeSelectors: [{ matchLabels: { 'kubernetes.io/hostname': node } }] }
    await configure(resourceYaml('L2Advertisement', 'lan', spec))
    const { web = '' } = await scene.served(1)
    await answersAlone(node, web)
    return web
  }

  /** Runs `meanwhile` when the server has refused the lease, and no controller has taken the address away. */
  async function refuseWithoutController(first: number, last: number, meanwhile: () => Promise<unknown>) {
    const { web = '' } = await scene.addresses()
    const controllers = 'app.kubernetes.io/component=controller'
    await kubectl('scale', 'deployment/metallb-controller', '--replicas=0')
    await until(async () => (await kubectl('get', 'pods', '--selector', controllers)) === '', 'the controllers to end')
    await serve(first, last)
    await until(async () => (await scene.status('web')).address !== web, 'the lease to be refused')
    await meanwhile()
    await kubectl('scale', 'deployment/metallb-controller', '--replicas=1')
    await hasNoOwner(web)
    await kubectl('rollout', 'status', 'deployment/metallb-controller')
    await scene.agree()
  }

  before(async () => {
    await emptyCluster()
    audit = new Audit()
    await shell(`helm install metallb ${CHART} --namespace ${NAMESPACE} --create-namespace --set frrk8s.enabled=false`)
    await rolledOut()
    await serve(100, 109)
    await configure(dhcpPoolYaml([100, 199]) + webServers('web'))
  })
  after(() => scene.close())

  test('Services get leases, and kubectl and metallbctl show them', async () => {
    await scene.create('web', 'other')
    const { web = '', other = '' } = await scene.served(2)
    await Promise.all([reach(web), reach(other)])
    await scene.agree()
    assert.match(await kubectl('get', 'dhcpleases'), new RegExp(`^web\\.default +${web} +\\S+Z +node\\d`, 'm'))
    assert.equal((await scene.events('web', 'WaitingForLease')).length, 1)
    await eventually(async () => assert.match(await diagnose(), /no problem was found[\s\S]* is leased from/))
  })

  test('the leases outlast a restart of every Pod, and are renewed', async () => {
    const addresses = await scene.addresses()
    await kubectl('delete', 'pods', '--all')
    await rolledOut()
    const since = new Date().toISOString()
    await until(async () => (await scene.leases()).every(({ status }) => status!.renewedAt! > since), 'renewals')
    assert.deepEqual(await scene.addresses(), addresses)
    assert.deepEqual(await scene.events('web', 'ClearAssignment'), [])
    for (const address of Object.values(addresses)) await reach(address)
    await scene.agree()
  })

  test('a lease is released with its Service', async () => {
    await scene.remove('other')
    await until(async () => (await scene.leases()).length === 1, 'the DHCPLease to be deleted')
    assert.equal(scene.server.leases().length, 1)
    await scene.agree()
  })

  test('each right to DHCPLeases is used, and no request is denied', () => {
    const needless = unusedPermissions(['deploy/manifests/rbac.yaml'], account => audit.usedBy(`metallb-${account}`))
    assert.deepEqual(
      needless.filter(right => right.includes(' dhcpleases')),
      [],
    )
    assert.deepEqual(audit.denied(), [])
  })

  test('a speaker stops announcing a refused address, even without the controller', async () => {
    const address = await announceFrom('node2')
    await refuseWithoutController(110, 119, () => hasNoOwner(address))
  })

  test('without the annotation the Service keeps its address, and its lease is released', async () => {
    const addresses = await scene.served(1)
    await kubectl('annotate', 'ipaddresspool', 'lan', 'metallb.io/dhcp-interface-')
    await until(async () => (await scene.leases()).length === 0, 'the DHCPLease to be deleted')
    assert.deepEqual(scene.server.leases(), [])
    assert.deepEqual(await scene.addresses(), addresses)
    await reach(addresses.web!)
  })
})
