/** A speaker without its address hears nobody, and must not conclude that the others are dead. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { pods } from '../../../api/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { SEARCH_MS } from '../../../ports/index.ts'
import { FakeKube, FakeRecorder } from '../../../testing/kubernetes/fake-kube.ts'
import { anInterface, FakeInterfaces, FakeWatches } from '../../../testing/speaker/fake-speaker.ts'
import { MembershipSetup } from '../../../testing/speaker/membership-setup.ts'
import { BindAddressWatch } from './bind-address.ts'

const [OLD, NEW] = ['192.0.2.12', '192.0.2.42']

/** The node also has a port without a cable, and one that is always up. */
async function open(restart = () => {}) {
  const setup = await new MembershipSetup().start()
  const kube = new FakeKube()
  const pod = { name: 'speaker' }
  const interfaces = new FakeInterfaces()
  const setAddress = (ip: string, carrier = true) =>
    interfaces.set(
      anInterface('eth0', { carrier, addresses: [{ address: parseAddress(ip)!, length: 24 }] }),
      anInterface('eth1', { carrier: false }),
      anInterface('eth2'),
    )
  new BindAddressWatch({
    ...setup,
    address: parseAddress(OLD)!,
    pod,
    pods: kube.informer(pods),
    interfaces,
    recorder: new FakeRecorder(),
    watches: new FakeWatches(),
    restart,
  }).start()
  setAddress(OLD)
  return { setup, setAddress, setPod: (podIP: string) => kube.put(pods, { metadata: pod, status: { podIP } }) }
}

test('an address that returns only for a moment does not release the last view', async () => {
  const { setup, setAddress } = await open()
  for (const ip of [NEW, OLD, NEW]) setAddress(ip)
  setup.drop('b')
  setup.eventsIn(2 * SEARCH_MS)
  assert.equal(setup.members, 'abc')
  for (const _ of [1, 2]) {
    setAddress(OLD)
    setup.eventsIn(SEARCH_MS / 2)
  }
  assert.equal(setup.members, 'ac', 'further changes of interfaces do not delay the recovery')
})

test('without carrier on its own link the speaker still notices a death', async () => {
  const { setup, setAddress } = await open()
  setAddress(NEW, false)
  setup.drop('b')
  assert.equal(setup.members, 'ac')
})

for (const last of ['Pod', 'link'])
  test(`the speaker restarts when the ${last} is the last to get the new address`, async t => {
    const restart = t.mock.fn()
    const { setAddress, setPod } = await open(restart)
    setPod(OLD)
    for (const set of last === 'Pod' ? [setAddress, setPod] : [setPod, setAddress]) set(NEW)
    assert.equal(restart.mock.callCount(), 1)
  })
