/** Clients leave a node whose kernel still answers ARP and NDP. test/upstream runs the same events beside upstream. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { emptyCluster } from '../framework/kubernetes/cluster.ts'
import { onAllMachines } from '../framework/kubernetes/machine.ts'
import { EVENTS } from '../upstream/events.ts'
import { Experiment } from '../upstream/experiment.ts'
import { failingSeconds } from '../upstream/results.ts'

/** With policy Local upstream needs 5 to 8 s. With Cluster it waits for Kubernetes, which needs at least 40 s. */
const MAX_FAILING_SECONDS = { Local: 12, Cluster: 20 }

describe('a node that stops serving', () => {
  const experiment = new Experiment([
    { installation: 'default', protocol: 'layer2', policy: 'Local' },
    { installation: 'ha', protocol: 'layer2', policy: 'Local' },
    { installation: 'ha', protocol: 'layer2', policy: 'Cluster' },
  ])

  before(async () => {
    await emptyCluster()
    await onAllMachines(machine => machine.bindProxyHealth('127.0.0.1')) // as in k3s, which is the harder case
    await experiment.start()
  })
  after(async () => {
    await experiment.stop()
    await onAllMachines(machine => machine.bindProxyHealth('0.0.0.0'))
  })

  for (const event of ['hang', 'kubeadm-reset'] as const)
    test(`${event}: new connections succeed within seconds, and with policy Local no open one hangs`, async t => {
      const [phase] = await experiment.measure(EVENTS[event])
      for (const measurement of phase!.measurements) {
        const summary = JSON.stringify(measurement)
        t.diagnostic(summary)
        assert.ok(failingSeconds(measurement) > 0, `the node had no clients: ${summary}`)
        assert.ok(failingSeconds(measurement) <= MAX_FAILING_SECONDS[measurement.policy], summary)
        if (measurement.policy === 'Local') assert.equal(measurement.open?.hung, 0, summary)
      }
    })
})
