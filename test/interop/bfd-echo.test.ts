/** BFD echo packets with FRR after the link was replaced by one with another index and MAC. */
import { after, before, test } from 'node:test'
import { LinuxLiveness } from '../../src/adapters/linux/index.ts'
import { systemClock } from '../../src/adapters/system/clock.ts'
import { bfdWorkerUrl } from '../../src/apps/speaker/bfd-worker-url.ts'
import { parseAddress } from '../../src/core/ip/index.ts'
import { waitFor } from '../../src/lab/wait.ts'
import { type LivenessChange, silent } from '../../src/ports/index.ts'
import { FakeMetrics } from '../../src/testing/system/fake-metrics.ts'
import { RELEASES } from '../framework/routers/frr-releases.ts'
import { whyNoRoot } from '../framework/skip.ts'
import { addNamespace, becomeNode, cable, ip, router, tearDown } from './bfd-segment.ts'

const skip = whyNoRoot() ?? false

const PROFILE = {
  name: 'echo',
  receiveIntervalMs: 50,
  transmitIntervalMs: 50,
  passiveMode: false,
  echoMode: true,
  echoIntervalMs: 20,
}
const liveness = new LinuxLiveness({
  worker: bfdWorkerUrl,
  log: silent,
  metrics: new FakeMetrics(),
  clock: systemClock,
})

before(() => {
  if (skip) return
  becomeNode()
  liveness.start()
})

after(async () => {
  if (skip) return
  await liveness.stop()
  await tearDown()
})

for (const [index, [release, root]] of RELEASES.entries())
  test(`${release}: echo packets work again after the link was replaced`, { skip }, async () => {
    const near = addNamespace(`echo${index}`)
    cable('eth0', near, 1)
    ip('netns exec', near, 'sysctl -qw net.ipv4.ip_forward=1')
    const frr = await router(near, root)
    await frr.configure('profile fast', 'receive-interval 50', 'transmit-interval 50', 'exit')
    await frr.configure('peer 10.77.1.1', 'profile fast', 'no shutdown')
    const changes: LivenessChange[] = []
    const target = { peer: parseAddress('10.77.1.2')!, multihop: false }
    const watch = liveness.watch(target, PROFILE, change => void changes.push(change))
    const states = () =>
      changes.filter(({ state, before: was }) => state === 'up' || was === 'up').map(one => one.state)
    const returned = () => liveness.sessions()[0]?.echoInput ?? 0
    await waitFor(() => returned() > 20, 'echo packets to come back')
    ip('link del eth0')
    await waitFor(() => states().at(-1) === 'down', 'the session to end')
    cable('eth0', near, 1)
    await waitFor(() => states().at(-1) === 'up', 'the session to come back')
    const before = returned()
    await waitFor(() => returned() > before + 20, 'echo packets to come back over the new link')
    watch.close()
    ip('link del eth0')
  })
