import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pods } from '../../../api/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { SEARCH_MS, silent } from '../../../ports/index.ts'
import { FakeKube, FakeRecorder } from '../../../testing/kubernetes/fake-kube.ts'
import { anInterface, FakeInterfaces, FakeWatches } from '../../../testing/speaker/fake-speaker.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { BindAddressWatch } from './bind-address.ts'

const OLD = '192.0.2.12'
const NEW = '192.0.2.42'

function open({ onLink = OLD, ofPod = OLD } = {}) {
  const clock = new FakeClock()
  const kube = new FakeKube()
  const interfaces = new FakeInterfaces()
  const watches = new FakeWatches()
  const pod = { namespace: 'metallb-system', name: 'speaker' }
  const state = { observed: 'all alive', pinned: undefined as unknown, restarts: 0 }
  const setLink = (ips: string[], carrier = true) => {
    const addresses = ips.map(ip => ({ address: parseAddress(ip)!, length: 24 }))
    interfaces.set(anInterface('eth0', { addresses, carrier }))
  }
  const setPod = (podIP: string) => kube.put(pods, { metadata: pod, status: { podIP } })
  setLink([onLink])
  setPod(ofPod)
  const watch = new BindAddressWatch({
    address: parseAddress(OLD)!,
    interfaces,
    membership: {
      observations: () => state.observed as never,
      pin: observations => {
        state.pinned = observations
      },
    },
    watches,
    pods: kube.informer(pods),
    pod,
    recorder: new FakeRecorder(),
    restart: () => state.restarts++,
    clock,
    log: silent,
  })
  watch.start()
  return { watch, clock, state, watches, setLink, setPod }
}

test('without its address the speaker is unready and keeps its last view, until it can have found the others', () => {
  const { watch, clock, state, watches, setLink } = open()
  setLink([])
  state.observed = 'all dead'
  setLink([NEW])
  assert.equal(watch.ready(), `the node has lost the memberlist address ${OLD}`)
  setLink([OLD])
  clock.advance(SEARCH_MS - 1)
  assert.deepEqual([state.pinned, watches.reconnects], ['all alive', 2], 'watches reopen at the loss and at the return')
  clock.advance(1)
  assert.deepEqual([watch.ready(), state.pinned, state.restarts], [true, undefined, 0])
})

test('an address that goes with the carrier is lost only if the link returns without it', () => {
  const { state, setLink } = open()
  setLink([], false)
  assert.equal(state.pinned, undefined)
  state.observed = 'all dead'
  setLink([NEW])
  assert.equal(state.pinned, 'all alive')
})

test('the speaker restarts once, when the old address is gone and both the Pod and the node have a new one', () => {
  const { state, setLink, setPod } = open()
  setLink([OLD, NEW])
  setPod(NEW)
  setLink([])
  assert.equal(state.restarts, 0)
  setLink([NEW])
  setPod(NEW)
  assert.equal(state.restarts, 1)
})

test('a speaker with a fixed address does not restart, because it could not bind it', () => {
  const { watch, state, setLink } = open({ ofPod: NEW })
  setLink([NEW])
  assert.deepEqual([watch.isViewFrozen, state.restarts], [true, 0])
})

test('an address that no interface ever had is not lost', () => {
  assert.equal(open({ onLink: NEW }).watch.isViewFrozen, false)
})
