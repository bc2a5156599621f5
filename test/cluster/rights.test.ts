/** Compares the Roles of controller and speaker with the API server's audit log. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { type Daemon, needlessRights } from '../contract/granted.ts'
import { BGP_GUIDE } from '../e2e/bgp-router.ts'
import { serviceYaml } from '../e2e/harness.ts'
import type { Frr } from '../interop/frr.ts'
import {
  configure,
  dir,
  emptyCluster,
  kubectl,
  node,
  podsOf,
  rolledOut,
  setServiceType,
  webServers,
} from './cluster.ts'
import { install, LAYER_2, startRouter } from './installation.ts'
import { AUDIT_LOG } from './setup/components.ts'
import { until } from './until.ts'

interface AuditEvent {
  readonly verb: string
  readonly requestURI: string
  readonly user: { readonly username: string }
  readonly objectRef?: { readonly resource: string; readonly subresource?: string }
  readonly annotations?: Readonly<Record<string, string>>
}

const DAEMONS = ['controller', 'speaker'] as const
const STATUSES = 'configurationstates,servicel2statuses,servicebgpstatuses,bgpsessionstates'
const BOTH_PROTOCOLS = `${LAYER_2}\n${BGP_GUIDE.replace('[bgp]', '[lan, bgp]').replace('/24]', '/24], autoAssign: false')}`

/** The last line may be unfinished. */
const auditLines = () =>
  readFileSync(join(dir, 'node1', AUDIT_LOG), 'utf8')
    .split('\n')
    .slice(0, -1)

describe('the Roles', () => {
  let start = 0
  let frr: Frr
  const events = (): AuditEvent[] =>
    auditLines()
      .slice(start)
      .map(line => JSON.parse(line))

  function usedBy(daemon: Daemon): Set<string> {
    const own = events().filter(({ user, objectRef }) => user.username.endsWith(`:${daemon}`) && objectRef)
    return new Set(
      own.map(
        ({ verb, objectRef }) => `${verb} ${[objectRef!.resource, objectRef!.subresource].filter(Boolean).join('/')}`,
      ),
    )
  }

  const uses = (daemon: Daemon, ...rights: string[]) =>
    until(() => rights.every(right => usedBy(daemon).has(right)), `the ${daemon} to ${rights.join(', ')}`)

  /** Status objects come and go with the address, and the second time repeats the events. */
  async function announceTwice(): Promise<void> {
    await configure(BOTH_PROTOCOLS + webServers('web') + serviceYaml('web', 'web'))
    await uses('speaker', 'patch servicel2statuses/status', 'patch servicebgpstatuses/status')
    await setServiceType('web', 'ClusterIP')
    await uses('speaker', 'delete servicel2statuses', 'delete servicebgpstatuses')
    await setServiceType('web', 'LoadBalancer')
    for (const daemon of DAEMONS) await uses(daemon, 'patch events')
    for (const kind of STATUSES.split(',')) await until(async () => (await kubectl('get', kind)) !== '', kind)
  }

  /** Without an owner the status objects outlive their Pods, and the next Pods take them over. */
  async function restart(): Promise<void> {
    for (const name of (await kubectl('get', STATUSES, '-o', 'name')).split('\n'))
      await kubectl('patch', name, '--type=merge', '-p', '{"metadata":{"ownerReferences":null}}')
    await kubectl('delete', 'pods', '--all')
    await rolledOut()
    await uses('speaker', 'patch bgpsessionstates')
  }

  async function askForMetrics(): Promise<void> {
    const token = await kubectl('create', 'token', 'default', '--namespace=default')
    for (const daemon of DAEMONS) {
      const url = `https://${(await podsOf(daemon))[0]!.status!.podIP}:9120/metrics`
      await node('node1').exec(['curl', '-sk', '--noproxy', '*', '--header', `Authorization: Bearer ${token}`, url])
    }
  }

  /** The speaker only needs the definitions of frr-k8s for it. */
  async function visitFrrK8sMode(): Promise<void> {
    await kubectl('apply', '-k', 'deploy/frr-k8s/daemon/crds')
    await kubectl('set', 'env', 'daemonset/speaker', 'METALLB_BGP_TYPE=frr-k8s')
    await uses('speaker', 'create frrconfigurations')
    await kubectl('patch', 'bgppeer', 'tor', '--type=merge', '-p', '{"spec":{"holdTime":"30s"}}')
    await uses('speaker', 'update frrconfigurations')
    await kubectl('set', 'env', 'daemonset/speaker', 'METALLB_BGP_TYPE-')
    await uses('speaker', 'delete frrconfigurations')
  }

  before(async () => {
    frr = await startRouter()
    await emptyCluster()
    start = auditLines().length
    await install('native')
    await announceTwice()
    await restart()
    await kubectl('delete', 'bgppeer', 'tor')
    await uses('speaker', 'delete bgpsessionstates')
    await configure(BOTH_PROTOCOLS)
    await askForMetrics()
    await visitFrrK8sMode()
  })
  after(() => frr.stop())

  test('deny no request', () => {
    const denied = events().filter(({ annotations }) => annotations?.['authorization.k8s.io/decision'] !== 'allow')
    assert.deepEqual(
      denied.map(({ user, verb, requestURI }) => `${user.username} ${verb} ${requestURI}`),
      [],
    )
  })

  test('grant no verb that is not used, except with a reason', () => {
    assert.deepEqual(needlessRights({ controller: usedBy('controller'), speaker: usedBy('speaker') }), [])
  })
})
