/** A network like that of k3s: VXLAN, kube-proxy's ports on loopback, and kube-router for NetworkPolicies. */

import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import {
  addressesOf,
  apply,
  get,
  kubectl,
  metallbctl,
  node,
  owner,
  plan,
  reach,
  rolledOut,
  router,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { install } from '../../framework/kubernetes/installation.ts'
import { Load, successorOf } from '../../framework/traffic/load.ts'
import { until } from '../../framework/until.ts'
import { serviceYaml, webServers } from '../../framework/workloads/index.ts'

const diagnose = (service: string, ...args: string[]) =>
  metallbctl('diagnose', 'service', `default/${service}`, ...args)

/** Lets only this address connect to the Pods of `single`. */
const admitOnly = (address: string) => `
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: clients-only }
spec:
  podSelector: { matchLabels: { app: single } }
  ingress: [{ from: [{ ipBlock: { cidr: ${address}/32 } }] }]`

describe('a cluster like k3s', () => {
  let load: Load
  /** The addresses of two Services, with policy Cluster and Local, of one Pod. */
  let remote = ''
  let local = ''

  before(async () => {
    await install('native')
    load = await Load.start()
    await apply(serviceYaml('remote', 'web'))
    remote = (await addressesOf('remote'))[0]!
    const announcing = await until(() => owner(remote), `an owner of ${remote}`)
    const other = plan.nodes.find(({ name }) => name !== announcing)!
    await apply(webServers('single', { 'kubernetes.io/hostname': other.name }))
    await apply(serviceYaml('remote', 'single') + serviceYaml('local', 'single', 'externalTrafficPolicy: Local'))
    local = (await addressesOf('local'))[0]!
    await reach(local)
  })
  after(() => kubectl('delete', 'networkpolicies', '--all', '--namespace=default'))

  test('a client reaches a Pod on another node through the overlay', async () => {
    assert.match(await reach(remote), /client=10\.244\.\d+\.0$/)
  })

  test("status and diagnose find nothing wrong, although no node reaches another's kube-proxy", async () => {
    const health = (address: string) => node('node2').exec(['curl', '-sf', `http://${address}:10256/healthz`])
    assert.equal((await health('127.0.0.1')).code, 0)
    assert.notEqual((await health(plan.nodes[0]!.address)).code, 0)
    for (const { code, stdout } of [await metallbctl('status'), await diagnose('remote'), await diagnose('local')])
      assert.equal(code, 0, stdout)
  })

  test('a rollout of the speakers moves no address and fails no request', () =>
    load.isUndisturbedBy(async () => {
      await kubectl('rollout', 'restart', 'daemonset/speaker')
      await rolledOut()
    }))

  test('a NetworkPolicy that admits only the client is no failure with policy Local', async () => {
    await apply(admitOnly(plan.client.address))
    await until(async () => (await get(local, router)) === undefined, 'the policy to be enforced')
    await reach(local)
    const { code, stdout } = await diagnose('local', '--client', plan.client.address)
    assert.equal(code, 0, stdout)
  })

  test('with policy Cluster it blocks the client, and diagnose names it and the source on the overlay', async () => {
    assert.equal(await get(remote), undefined)
    const { code, stdout } = await diagnose('remote', '--client', plan.client.address)
    assert.equal(code, 1, stdout)
    assert.match(stdout, /clients-only/)
    assert.match(stdout, /10\.244\.\d+\.0\b/)
  })

  test('another node takes the address of one that is cut off', async t => {
    const address = load.addressOn('node2')
    await faults.inject('link-down', 'node2')
    t.after(() => faults.repair('link-down', 'node2'))
    await successorOf('node2', address)
    await reach(address)
  })
})
