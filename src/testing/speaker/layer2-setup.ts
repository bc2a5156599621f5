/** All of a speaker's layer 2, as the daemon composes it, with fakes around it. */
import { services } from '../../api/index.ts'
import { composeLayer2, type Layer2SideOptions } from '../../control/speaker/layer2/index.ts'
import { PauseDetector } from '../../control/speaker/lifecycle/index.ts'
import { FakeKube, FakeRecorder } from '../kubernetes/fake-kube.ts'
import { FakeClock } from '../system/fake-clock.ts'
import { FakeLog } from '../system/fake-log.ts'
import { FakeMetrics } from '../system/fake-metrics.ts'
import { NODES } from './cluster-state.ts'
import { FakeInterfaces, FakeMembership, FakeResponder, FakeWatches, startLifecycle } from './fake-speaker.ts'

/** By default it runs on node-a, with `--quiet-takeover=0`. */
export function startLayer2<Change extends Partial<Layer2SideOptions>>(change: Change) {
  const kube = new FakeKube()
  const fakes = {
    node: 'node-a',
    kube,
    services: kube.informer(services),
    responder: new FakeResponder(),
    interfaces: new FakeInterfaces('eth0', 'eth1'),
    membership: new FakeMembership(NODES),
    watches: new FakeWatches(),
    recorder: new FakeRecorder(),
    metrics: new FakeMetrics(),
    clock: new FakeClock(),
    log: new FakeLog(),
    verdicts: { watch: () => () => {} },
    ...change,
  }
  const { node, membership, interfaces, watches, clock } = fakes
  const pauses = new PauseDetector(clock)
  const lifecycle = startLifecycle({ node, membership, interfaces, watches, pauses, clock })
  const { layer2, tasks } = composeLayer2({
    lifecycle,
    pauses,
    excludes: () => false,
    quietMs: 0,
    keepsConnections: false,
    repliesWithPreviousMac: true,
    ...fakes,
  })
  for (const task of tasks) task.start()
  const stop = () => {
    for (const task of tasks) task.stop()
  }
  return { ...fakes, lifecycle, layer2, tasks, stop }
}
