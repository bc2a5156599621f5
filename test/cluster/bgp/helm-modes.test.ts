/** Helm changes to and from every BGP mode, while a router watches. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { emptyCluster, kubectl, NAMESPACE, shell } from '../../framework/kubernetes/cluster.ts'
import { startRouter } from '../../framework/kubernetes/installation.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { CHANGES, hasBfdWithEveryNode, type Mode, runsMode, serveByBgp } from '../shared/modes.ts'
import { keepsRoute } from '../shared/route-watch.ts'

const CHART = 'deploy/helm/metallb'

let router: Frr

function upgrade(mode: Mode): Promise<string> {
  return shell(`helm upgrade --install metallb ${CHART} --namespace ${NAMESPACE} --create-namespace \
    --reset-then-reuse-values --set frrk8s.enabled=${mode === 'frr-k8s'},speaker.frr.enabled=${mode === 'frr'}`)
}

const podsOfFrrK8s = () => kubectl('get', 'pods', '--selector=app.kubernetes.io/component=frr-k8s', '--output=name')

async function followRefusal(mode: Mode): Promise<void> {
  const refusal = await upgrade(mode).then(
    () => assert.fail('the chart has not refused'),
    (error: Error) => error.message,
  )
  const commands = refusal.match(/^ +helm upgrade metallb CHART .*/gm) ?? []
  assert.equal(commands.length, 2, refusal)
  const [moveSpeakers = '', removeFrrK8s = ''] = commands.map(command => command.replace('CHART', CHART))
  const before = await podsOfFrrK8s()
  await shell(moveSpeakers)
  assert.equal(await podsOfFrrK8s(), before)
  await hasBfdWithEveryNode(router) // although the bfdd of frr-k8s still runs
  await shell(removeFrrK8s)
}

async function change(from: Mode, to: Mode): Promise<void> {
  await (from === 'frr-k8s' ? followRefusal(to) : upgrade(to))
  await runsMode(to)
  await hasBfdWithEveryNode(router)
}

describe('a change of the BGP mode by Helm', () => {
  let address = ''

  before(async () => {
    await emptyCluster()
    await upgrade('native')
    await runsMode('native')
    router = await startRouter()
    address = await serveByBgp()
  })
  after(() => router?.stop())

  for (const [from, to] of CHANGES.helm)
    test(`from ${from} to ${to} takes one node at a time`, () => keepsRoute(address, () => change(from, to)))
})
