/** Applications behind Traefik, with high availability on three servers: the examples, dead nodes, harmless events. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, before, describe, type TestContext, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { parse } from 'yaml'
import { boundMs } from '../../framework/guarantees/bounds.ts'
import {
  addressesOf,
  apply,
  client,
  configure,
  emptyCluster,
  kubectl,
  metallbctl,
  owner,
  rolledOut,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { applyComponent, untilCrdsAreEstablished } from '../../framework/kubernetes/installation.ts'
import { machine, onAllMachines } from '../../framework/kubernetes/machine.ts'
import { until } from '../../framework/until.ts'
import { GATEWAY_API_CRDS, needsGatewayApi } from '../../framework/upstream-files.ts'
import {
  applicationYaml,
  backendServers,
  layer2Yaml,
  serviceYaml,
  type TraefikOptions,
  traefikYaml,
} from '../../framework/workloads/index.ts'
import { firstWriteOn, leadersOn, SERVERS, withApiServer } from './control-plane.ts'
import { IngressClient } from './ingress-client.ts'

/** The address of the examples. */
const ADDRESS = '192.168.10.250'
const NODE = 'node3'
/** The controller looks for missing CRDs at this interval. Nothing shows when it has found them. */
const CRD_POLL_MS = 30_000
/** The programs that are one service in k3s. Pods outlive its restart. */
const K3S = /^(kubelet|kube-[a-z-]+|etcd|containerd) /

const GATEWAY_CLASS = `
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: { name: example }
spec: { controllerName: traefik.io/gateway-controller }
---`

const settings = (name: string) => parse(readFileSync(`examples/ingress/traefik/${name}.yaml`, 'utf8'))
/** Each Traefik watches its own node's API server. Otherwise chance would decide whether its watch dies. */
const env = settings('env')
const RETRIES = {
  args: settings('values').additionalArguments,
  configMaps: settings('values').volumes,
}

const inDefault = (...args: string[]) => kubectl('--namespace=default', ...args)
const areReady = () => inDefault('rollout', 'status', '--timeout=4m', 'daemonsets')

/** Starts a further Traefik for the same Ingresses, and returns its address. */
async function startTraefik(app: string, options?: TraefikOptions): Promise<string> {
  await apply(traefikYaml(app, options) + serviceYaml(app, app, 'externalTrafficPolicy: Local').replace('8080', 'web'))
  return (await addressesOf(app))[0]!
}

async function answers(host: string, page: RegExp): Promise<void> {
  const get = () => client.exec(['curl', '--silent', '--max-time', '2', '-H', `Host: ${host}`, `http://${ADDRESS}`])
  await until(async () => page.test((await get()).stdout), `${host} to answer with ${page}`)
}

describe('behind Traefik', needsGatewayApi(), () => {
  let retrying: string

  before(async () => {
    await emptyCluster()
    await apply(
      backendServers('web') +
        applicationYaml('shop') +
        applicationYaml('wiki') +
        applicationYaml('exempt', { isExempt: true }),
    )
    await applyComponent('high-availability', 'speaker-priority')
    // The controller runs already, and has to notice these CRDs.
    await kubectl('apply', '--server-side', '-f', GATEWAY_API_CRDS)
    await untilCrdsAreEstablished()
    const crdsNoticed = sleep(CRD_POLL_MS)
    await apply(GATEWAY_CLASS + traefikYaml('traefik', { env, args: ['--providers.kubernetesGateway'] }))
    await configure(layer2Yaml('lan', '192.168.10.200/30'))
    await shell('kubectl apply -k examples/ingress')
    retrying = await startTraefik('retrying', { env, ...RETRIES })
    await Promise.all([areReady(), crdsNoticed])
  })

  test('examples/ingress serves its host', async () => {
    await answers('shop.example.com', /^web node/)
    await answers('other.example.com', /^404/)
  })

  test("examples/gateway serves every host, through Traefik's own Service", async () => {
    await inDefault('delete', 'ingress/web')
    await shell('kubectl apply -k examples/gateway')
    await answers('other.example.com', /^web node/)
  })

  describe('under load', () => {
    /** The clients of applications that fast endpoint removal covers. */
    let covered: IngressClient[]
    /** These two show the same event without the option. */
    let exempt: IngressClient
    let retriesAlone: IngressClient
    let all: IngressClient[]

    before(() => {
      covered = [
        new IngressClient('Ingress', ADDRESS, 'shop'),
        new IngressClient('second Ingress', ADDRESS, 'wiki'),
        new IngressClient('HTTPRoute', ADDRESS, 'web'),
        new IngressClient('with retries', retrying, 'wiki'),
      ]
      exempt = new IngressClient('exempt', ADDRESS, 'exempt')
      retriesAlone = new IngressClient('exempt, with retries', retrying, 'exempt')
      all = [...covered, exempt, retriesAlone]
    })
    after(() => Promise.all(all.map(one => one.stop())))

    const areServed = (clients: IngressClient[]) => Promise.all(clients.map(one => one.isServed()))

    /** Waits until every Pod is an endpoint again. */
    async function recover(): Promise<void> {
      await onAllMachines(one => one.startDaemons()) // a controller manager exits when it loses its Lease
      await Promise.all(all.map(one => one.reachesAllPods()))
    }

    /** The worst node to lose is the one that also announces the address. */
    async function announceFrom(name: string): Promise<void> {
      await recover()
      if ((await owner(ADDRESS)) === name) return
      const move = (...flags: string[]) => metallbctl('move', 'service', 'default/ingress', ...flags)
      await until(async () => (await move('--to', name)).code === 0, `the address to move to ${name}`)
      await areServed(all)
      assert.equal((await move('--clear')).code, 0) // the address stays, and does not fail back later
    }

    /** The fault lasts until these clients are served again. */
    async function lose(t: TestContext, name: string, kind: 'link-down' | 'node-hangs', clients = covered) {
      await announceFrom(name)
      await sleep(boundMs('established'))
      const leaders = await leadersOn(name)
      return faults.during(kind, name, async () => {
        const lostAt = Date.now()
        const writableAt = await firstWriteOn(SERVERS.find(server => server !== name)!)
        await areServed(clients)
        t.diagnostic(
          `${new Date(lostAt).toISOString()}, leaders lost: [${leaders}], first write after ${writableAt - lostAt} ms`,
        )
        for (const one of new Set([...all, ...clients])) t.diagnostic(one.summarySince(lostAt))

        const deadline = (leaders.includes('etcd') ? writableAt : lostAt) + boundMs('behind-ingress')
        for (const one of covered) assert.equal(one.failuresSince(deadline).length, 0, one.summarySince(lostAt))
        assert.notEqual(exempt.failuresSince(lostAt).length, 0, 'the Pods of the node were in use')
        return lostAt
      })
    }

    async function failsNoRequest(t: TestContext, event: () => Promise<unknown>): Promise<void> {
      await announceFrom(NODE)
      const startedAt = Date.now()
      await event()
      await recover()
      await areServed(all)
      for (const one of all) t.diagnostic(one.summarySince(startedAt))
      for (const one of covered) assert.deepEqual(one.failuresSince(startedAt), [], one.name)
    }

    for (const name of SERVERS.filter(server => server !== NODE))
      test(`${name} is cut off`, async t => {
        await lose(t, name, 'link-down')
      })

    test('a node hangs', async t => {
      await lose(t, NODE, 'node-hangs')
    })

    test('a restart of k3s fails no request', t =>
      failsNoRequest(t, async () => {
        await machine(NODE).kill(K3S)
        await sleep(10_000)
        await machine(NODE).startDaemons()
      }))

    test('a pause of 2 s fails no request', t =>
      failsNoRequest(t, () =>
        faults.during('node-hangs', NODE, () => faults.during('link-down', NODE, () => sleep(2000))),
      ))

    test('a stalled speaker fails no request', t =>
      failsNoRequest(t, () => faults.during('speaker-frozen', NODE, () => sleep(10_000))))

    test('a rollout of MetalLB and of an application fails no request', t =>
      failsNoRequest(t, async () => {
        await kubectl('rollout', 'restart', 'deployments,daemonsets')
        await inDefault('rollout', 'restart', 'daemonset/shop', 'daemonset/exempt')
        await Promise.all([rolledOut(), areReady()])
      }))

    test(`${NODE} is cut off: retries help, and a Traefik that watches its API server recovers`, async t => {
      let stale!: IngressClient
      await withApiServer(NODE, async () => {
        stale = new IngressClient('watch on the dead server', await startTraefik('stale'), 'shop')
        t.after(() => Promise.all([stale.stop(), inDefault('delete', 'daemonset/stale', 'service/stale')]))
        await areReady()
        await stale.reachesAllPods()
      })
      const lostAt = await lose(t, NODE, 'link-down', [...all, stale])
      assert.ok(retriesAlone.failuresSince(lostAt).length < exempt.failuresSince(lostAt).length / 4)
    })
  })
})
