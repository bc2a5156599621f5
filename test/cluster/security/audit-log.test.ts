/** Makes each of our accounts do all that it can, and compares its Roles with the API server's audit log. */

import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import type { MetalLBSpec } from '../../../src/api/index.ts'
import { type Account, unusedPermissions } from '../../framework/deploy/granted.ts'
import {
  apply,
  configure,
  emptyCluster,
  kubectl,
  node,
  podsOf,
  rolledOut,
  setServiceType,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { install, metallbResource, startRouter } from '../../framework/kubernetes/installation.ts'
import { CONTROLLER_MANAGER, signalOn } from '../../framework/kubernetes/machine.ts'
import { BGP_GUIDE } from '../../framework/routers/bgp-router.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { until } from '../../framework/until.ts'
import { LAYER_2, serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { Audit } from '../shared/audit.ts'

const ACCOUNTS: readonly Account[] = ['controller', 'speaker', 'operator', 'return-path']
const ROLES = [
  'deploy/manifests/rbac.yaml',
  'deploy/operator/rbac.yaml',
  'deploy/return-path/rbac.yaml',
  'deploy/fast-endpoint-removal/role/role.yaml',
  'deploy/fast-endpoint-removal/binding.yaml',
  'deploy/remove-backend-endpoints/role/role.yaml',
  'deploy/remove-backend-endpoints/binding.yaml',
]
const STATUSES = 'configurationstates,servicel2statuses,servicebgpstatuses,bgpsessionstates'
/** Long enough for the return path to see a change of its Node. */
const RETURN_PATH_PASS_MS = 1000
const BOTH_PROTOCOLS = `${LAYER_2}
${BGP_GUIDE.replace('[bgp]', '[lan, bgp]').replace('/24]', '/24], autoAssign: false')}`

describe('the Roles', () => {
  let audit: Audit
  let frr: Frr

  function uses(account: Account, ...permissions: string[]): Promise<boolean> {
    const hasUsedAll = () => permissions.every(permission => audit.usedBy(account).has(permission))
    return until(hasUsedAll, `the ${account} to ${permissions.join(', ')}`)
  }

  const specify = (spec: MetalLBSpec) =>
    apply(metallbResource({ ...spec, fastEndpointRemoval: true, removeBackendEndpoints: true, noFailBack: true }))

  async function installEverything(): Promise<void> {
    await install('operator')
    await specify({ bgpBackend: 'native' })
    await uses('operator', 'create daemonsets')
    const agent = await kubectl('kustomize', 'deploy/return-path')
    await apply(agent.replace(/( +- )--port=\d+\n/, '$&$1--ping\n$1--avoid-dead-nodes-port=7949\n'))
    await rolledOut()
    // Before it replaces speakers of another release, the operator reads the configuration.
    await kubectl('set', 'image', 'daemonset/speaker', 'speaker=placeholder.invalid/metallb-ts/speaker:upstream')
    await until(async () => !/:upstream/.test(await kubectl('get', 'daemonset/speaker', '-o', 'wide')), 'our image')
    await rolledOut()
  }

  /** Status objects come and go with the address, and the second time repeats the events. */
  async function announceTwice(): Promise<void> {
    await configure(BOTH_PROTOCOLS + webServers('web') + serviceYaml('web', 'web'))
    await uses('speaker', 'patch servicel2statuses/status', 'patch servicebgpstatuses/status')
    await setServiceType('web', 'ClusterIP')
    await uses('speaker', 'delete servicel2statuses', 'delete servicebgpstatuses')
    await setServiceType('web', 'LoadBalancer')
    await uses('controller', 'patch events')
    await uses('speaker', 'patch events')
    for (const kind of STATUSES.split(',')) await until(async () => (await kubectl('get', kind)) !== '', kind)
  }

  /** The return path reports a wrong annotation as an event, and counts it up when the mistake is repeated. */
  async function misconfigureReturnPath(): Promise<void> {
    const gateways = 'metallb.io/return-path-gateways'
    await until(async () => {
      await kubectl('annotate', 'node', 'node1', `${gateways}=172.17.0.1`)
      await sleep(RETURN_PATH_PASS_MS)
      await kubectl('annotate', 'node', 'node1', `${gateways}-`)
      await sleep(RETURN_PATH_PASS_MS)
      return audit.usedBy('return-path').has('patch events')
    }, 'the return path to repeat an event')
  }

  /** Without an owner the status objects outlive their Pods, and the next Pods take them over. */
  async function restart(): Promise<void> {
    for (const name of (await kubectl('get', STATUSES, '-o', 'name')).split('\n'))
      await kubectl('patch', name, '--type=merge', '-p', '{"metadata":{"ownerReferences":null}}')
    await kubectl('delete', 'pods', '--all')
    await rolledOut()
    await uses('speaker', 'patch bgpsessionstates')
  }

  async function replacePeer(): Promise<void> {
    await kubectl('delete', 'bgppeer', 'tor')
    await uses('speaker', 'delete bgpsessionstates')
    await configure(BOTH_PROTOCOLS)
  }

  async function askForMetrics(): Promise<void> {
    const token = await kubectl('create', 'token', 'default', '--namespace=default')
    for (const account of ACCOUNTS) {
      const [pod] = await podsOf(account)
      const port = 'jsonpath={.spec.containers[0].ports[?(@.name=="metricshttps")].containerPort}'
      const url = `https://${pod!.status!.podIP}:${await kubectl('get', 'pod', pod!.metadata.name, '-o', port)}/metrics`
      await node('node1').exec(['curl', '-sk', '--noproxy', '*', '--header', `Authorization: Bearer ${token}`, url])
    }
  }

  async function loseNode(): Promise<void> {
    await signalOn('node1', CONTROLLER_MANAGER, 'SIGSTOP') // it could write the slices first
    await faults.inject('link-down', 'node3')
    await uses('controller', 'patch pods/status', 'patch endpointslices').finally(async () => {
      await signalOn('node1', CONTROLLER_MANAGER, 'SIGCONT')
      await faults.repair('link-down', 'node3')
    })
    await kubectl('wait', '--for=condition=Ready', '--timeout=4m', 'nodes', '--all')
    await rolledOut()
  }

  async function visitFrrK8sMode(): Promise<void> {
    await specify({ bgpBackend: 'frr-k8s' })
    await uses('speaker', 'create frrconfigurations')
    await rolledOut()
    await kubectl('patch', 'bgppeer', 'tor', '--type=merge', '-p', '{"spec":{"holdTime":"30s"}}')
    await uses('speaker', 'update frrconfigurations')
    await specify({ bgpBackend: 'native' })
    await uses('speaker', 'delete frrconfigurations')
    await uses('operator', 'delete configmaps')
    await rolledOut()
  }

  async function uninstall(): Promise<void> {
    // Otherwise Kubernetes may delete the objects before the operator does.
    await kubectl('delete', 'metallb', 'metallb', '--cascade=orphan')
    await uses('operator', 'delete clusterrolebindings')
    await until(async () => (await podsOf('controller')).length === 0, 'the controllers to end')
  }

  before(async () => {
    frr = await startRouter()
    await emptyCluster()
    audit = new Audit()
    await installEverything()
    await announceTwice()
    await misconfigureReturnPath()
    await restart()
    await replacePeer()
    await askForMetrics()
    await loseNode()
    await visitFrrK8sMode()
    await uninstall()
  })
  after(() => frr.stop())

  test('deny no request', () => assert.deepEqual(audit.denied(), []))

  test('grant no verb that is not used, except with a reason', () => {
    assert.deepEqual(
      // The scenarios dhcp, dead-node and backend-endpoints use those permissions.
      unusedPermissions(ROLES, account => audit.usedBy(account)).filter(
        permission =>
          !/ dhcpleases|get statefulsets|watch (httproutes|grpcroutes|referencegrants|ingressroutes)/.test(permission),
      ),
      [],
    )
  })
})
