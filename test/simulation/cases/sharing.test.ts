/** Two Local Services on one address, whose Pods have only node2 in common. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { servicePlan } from '../setup.ts'
import { Trial } from './trial.ts'

const ROUTED = servicePlan(1, 'bgp', 'Local')

async function start() {
  const trial = await Trial.start(3, {
    services: [
      { ...servicePlan(0, 'arp', 'Local'), sharer: { name: 'a-mail', isOlder: false } },
      { ...ROUTED, sharer: { name: 'a-dns', isOlder: false } },
    ],
    placement: { local: ['node1', 'node2'], 'a-mail': ['node2', 'node3'], 'a-dns': ['node2', 'node3'] },
    bgpNodes: ['node1', 'node2', 'node3'],
  })
  const isRoutedTo = (node: string) => () => trial.router.nextHops(ROUTED.addresses[0]!).join() === node
  await trial.expectOwners(0, 'node2')
  await trial.within(0, isRoutedTo('node2'))
  return { trial, isRoutedTo }
}

test('the older Service is served while the common node is dead', async () => {
  const { trial, isRoutedTo } = await start()
  const repair = trial.fault('reboot', ['node2'])
  await trial.expectOwners(1000, 'node1')
  await trial.within(7000, isRoutedTo('node1'))
  repair()
  await trial.within(15_000, isRoutedTo('node2'))
  await trial.expectOwners(5000, 'node2')
})

test('the older Service is served while the common node has no BGP session', async () => {
  const { trial, isRoutedTo } = await start()
  trial.fault('partition', ['node2'], ['router'])
  await trial.within(8000, isRoutedTo('node1'))
})

test('the route that stands in for the common node stays until that node has its session again', async () => {
  const { trial, isRoutedTo } = await start()
  await trial.during(14_500, 'one-way-loss', ['node2'], ['node1', 'node3', 'client', 'router', 'api-server'])
  const sessions = trial.count('sessionUp')
  await trial.within(6000, () => !isRoutedTo('node1')())
  assert.equal(trial.count('sessionUp'), sessions + 1)
  await trial.within(1000, isRoutedTo('node2'))
})

test('layer 2 clients stay with the common node while its speaker restarts', async () => {
  const { trial } = await start()
  const stays = () => trial.used[0] === 'node2'
  await trial.within(1000, stays)
  trial.fault('rollout')
  await trial.throughout(30_000, stays)
})
