import assert from 'node:assert/strict'
import { test } from 'node:test'
import { bgpSessionStates, frrConfigurations } from '../../../api/index.ts'
import { aBgpPeer } from '../../../testing/bgp/bgp-peer.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { FakeLog } from '../../../testing/system/fake-log.ts'
import { FormerConfiguration } from './former.ts'

const node = 'worker-a'
const namespace = 'metallb-system'
const OURS = '192.0.2.1'
const OTHER = '192.0.2.2'

/** `sessions`: the BFD status that frr-k8s reports for each peer. */
async function started(sessions: Record<string, string>, { wasInFrrK8sMode = true } = {}) {
  const [kube, clock] = [new FakeKube(), new FakeClock()]
  if (wasInFrrK8sMode) kube.put(frrConfigurations, { metadata: { name: `metallb-${node}`, namespace } })
  for (const [peer, bfdStatus] of Object.entries(sessions))
    kube.put(bgpSessionStates, {
      metadata: { name: peer, namespace, labels: { 'frrk8s.metallb.io/node': node } },
      status: { node, peer, bgpStatus: 'Established', bfdStatus },
    })
  const former = new FormerConfiguration({ node, frrNamespace: namespace, kube, clock, log: new FakeLog() })
  former.start()
  let isReleased = false
  void former.whenReleased([aBgpPeer()]).then(() => {
    isReleased = true
  })
  const isReleasedAfter = async (seconds: number) => {
    for (let second = 0; second <= seconds; second++) {
      if (second > 0) clock.advance(1000)
      await new Promise(resolve => setImmediate(resolve))
    }
    return isReleased
  }
  return { kube, former, isReleasedAfter }
}

test('the peers are released when frr-k8s has ended its sessions with them, and it is asked for that', async () => {
  const { kube, former, isReleasedAfter } = await started({ [OURS]: 'Up', [OTHER]: 'N/A' })
  assert.equal(await isReleasedAfter(10), false)
  const ref = { name: OURS, namespace }
  assert.ok(kube.peek(bgpSessionStates, ref)?.metadata.annotations?.['metallb.io/refresh-requested'])
  await kube.delete(bgpSessionStates, ref)
  assert.equal(await isReleasedAfter(3), true)
  assert.equal(former.leftBfdUnused, true)
})

test('a session that frr-k8s keeps delays the speaker by 45 s', async () => {
  const { isReleasedAfter } = await started({ [OURS]: 'N/A' })
  assert.equal(await isReleasedAfter(44), false)
  assert.equal(await isReleasedAfter(1), true)
})

test('frr-k8s keeps the BFD ports if it uses them for another peer', async () => {
  const { former, isReleasedAfter } = await started({ [OTHER]: 'Up' })
  assert.equal(await isReleasedAfter(0), true)
  assert.equal(former.leftBfdUnused, false)
})

test('a speaker that follows none in frr-k8s mode does not wait, and takes no ports', async () => {
  const { former, isReleasedAfter } = await started({ [OURS]: 'N/A' }, { wasInFrrK8sMode: false })
  assert.equal(await isReleasedAfter(0), true)
  assert.equal(former.leftBfdUnused, false)
})
