/** Helm changes the BGP mode in every direction, while a router watches. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import type { Frr } from '../interop/frr.ts'
import { emptyCluster, NAMESPACE, shell } from './cluster.ts'
import { startRouter } from './installation.ts'
import { BFD_REFUSAL, CHANGES, type Mode, runsMode, serveByBgp, withoutBfd } from './modes.ts'
import { keepsRoute } from './route-watch.ts'

const CHART = 'deploy/helm/metallb'

function upgrade(mode: Mode): Promise<string> {
  return shell(`helm upgrade --install metallb ${CHART} --namespace ${NAMESPACE} --create-namespace \
    --reset-then-reuse-values --set frrk8s.enabled=${mode === 'frr-k8s'},speaker.frr.enabled=${mode === 'frr'}`)
}

async function followRefusal(mode: Mode): Promise<void> {
  const refusal = await upgrade(mode).then(
    () => assert.fail('the chart has not refused'),
    (error: Error) => error.message,
  )
  const commands = refusal.match(/^ +helm upgrade metallb CHART .*/gm) ?? []
  assert.equal(commands.length, 2, refusal)
  for (const command of commands) await shell(command.replace('CHART', CHART))
}

async function change(from: Mode, to: Mode): Promise<void> {
  const rollOut = async () => {
    await (from === 'frr-k8s' ? followRefusal(to) : upgrade(to))
    await runsMode(to)
  }
  if (to !== 'frr-k8s') return await rollOut()
  await assert.rejects(upgrade(to), BFD_REFUSAL)
  await withoutBfd(rollOut)
}

describe('a change of the BGP mode by Helm', () => {
  let router: Frr
  let address = ''

  before(async () => {
    await emptyCluster()
    await upgrade('native')
    await runsMode('native')
    router = await startRouter()
    address = await serveByBgp()
  })
  after(() => router?.stop())

  for (const [from, to] of CHANGES)
    test(`from ${from} to ${to} takes one node at a time`, () => keepsRoute(address, () => change(from, to)))
})
