/** The speaker that owns an address is restarted: clients must not lose requests. */
import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { after, before, describe, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { DEMO_MANIFEST, type Lab, measureFailover, Probe, startLab, waitFor } from '../../../src/lab/index.ts'
import { addressOf, isAnsweredAlone, waitForOwner, whyNoLab } from '../../framework/lab/harness.ts'
import { POOL_SIX, serviceYaml } from '../../framework/workloads/index.ts'
import type { RequestStatistics } from './neighbor-requests.ts'

const skip = whyNoLab() ?? false
const REQUESTS = fileURLToPath(new URL('neighbor-requests.ts', import.meta.url))
const SIX = `---${POOL_SIX}${serviceYaml('six', 'web', 'ipFamilies: [IPv6]')}`

describe('a graceful restart of the owner', { skip }, () => {
  let lab: Lab
  let address: string
  let owner: string

  before(async () => {
    // A responder that has no processor for 80 ms counts as dead, and then two nodes reply.
    lab = await startLab({ name: 'takeover', sysNice: true })
    await lab.apply(DEMO_MANIFEST + SIX)
    address = await addressOf(lab, 'web')
    await allAreActive()
    owner = await waitForOwner(lab, address)
  })
  after(() => lab?.close())

  /** A speaker is ready before it has its addresses. ARP hides that: the interim owner names the owner's MAC. */
  function allAreActive() {
    const stateOf = (node: string) =>
      lab
        .logs(`speaker-${node}`)
        .match(/(?<="the speaker is )\w+/g)
        ?.at(-1)
    return waitFor(() => lab.plan.nodes.every(({ name }) => stateOf(name) === 'Active'), 'all speakers to be active')
  }

  /**
   * Waits until the owner has its address back. Asks from the router, because ARP replies would change the client's ARP
   * table.
   */
  async function ownerIsBack(): Promise<void> {
    await allAreActive()
    await waitFor(() => isAnsweredAlone(lab.router, address, lab.node(owner)), `${owner} alone to answer`)
  }

  test('no request of 1,000 per second fails while the speaker restarts', async () => {
    const probe = new Probe(lab.client, `http://${address}/`, 1, 2000)
    try {
      await waitFor(() => probe.responsesSince(0).length >= 500, 'responses')
      await lab.restartSpeaker(owner)
      await ownerIsBack()
      const back = Date.now()
      await waitFor(() => probe.responsesSince(back).length >= 500, 'responses after the restart')
    } finally {
      await probe.stop()
    }
    assert.deepEqual(
      probe.attempts.flatMap(({ error }) => error ?? []),
      [],
    )
    const took = lab.plan.nodes.filter(({ name }) =>
      lab.logs(`speaker-${name}`).includes(`took over from ${owner}, gratuitous ARP suppressed`),
    )
    assert.equal(took.length, 1)
    assert.notEqual(took[0]!.name, owner)
  })

  /** Sends 1,000 ARP or NDP requests per second while `during` runs, and until another node replies. */
  async function requestDuring(ip: string, during: () => Promise<void>): Promise<RequestStatistics> {
    const { stdout } = await lab.client.exec(['ip', '-j', 'link', 'show', 'eth0'])
    const [link] = JSON.parse(stdout) as [{ ifindex: number; address: string }]
    const requests = lab.client.start([process.execPath, REQUESTS, String(link.ifindex), link.address, ip])
    const text = output(requests)
    const lastLine = () => text().split('\n').at(-2) ?? '{"answers":[0,0,0]}'
    const latest = () => JSON.parse(lastLine()) as RequestStatistics
    const moreReplies = async (count: number) => {
      const before = latest().answers[1]!
      await waitFor(() => latest().answers[1]! >= before + count, `${count} replies`)
    }
    await moreReplies(500)
    await during()
    await waitFor(() => latest().macs.length > 1, 'another node to reply')
    await moreReplies(300)
    requests.kill('SIGTERM')
    await once(requests, 'close')
    return latest()
  }

  for (const [protocol, service] of [
    ['ARP', 'web'],
    ['NDP', 'six'],
  ] as const)
    test(`each of 1,000 ${protocol} requests per second gets a reply, and at a stop exactly one`, async () => {
      const ip = await addressOf(lab, service)
      const from = await waitForOwner(lab, ip)
      const stop = await requestDuring(ip, () => lab.stopSpeaker(from))
      const back = await requestDuring(ip, () => lab.restartSpeaker(from))
      await allAreActive()
      for (const { answers, macs } of [stop, back]) {
        assert.equal(macs.length, 2, 'both nodes must have replied')
        assert.ok(answers[1]! > 100 && answers[0] === 0, String(answers))
      }
      // A new speaker answers before the interim owner stops. Both name its MAC meanwhile.
      assert.deepEqual(stop.answers.slice(2), [0], String(stop.answers))
      assert.deepEqual([stop.macs[0], back.macs[1]], [lab.node(from).mac, lab.node(from).mac])
    })

  /** Waits until the new owner checks by unicast ARP requests whether the node still forwards. */
  const isChecked = async (node: string) => {
    const filter = `arp[6:2] = 1 and ether dst ${lab.node(node).mac}`
    const { code, stderr } = await lab.node(node).exec(['timeout', '20', 'tcpdump', '-i', 'eth0', '-c', '3', filter])
    assert.equal(code, 0, stderr)
  }

  test('if the node fails after its speaker has stopped, gratuitous ARP is sent at once', async () => {
    const failover = await measureFailover(lab, address, {
      injectFault: async node => {
        await lab.stopSpeaker(node)
        await isChecked(node)
        // The link goes first. Otherwise a probe may find the ports closed, which is another reason to move clients.
        await lab.cut(node)
        await lab.kill(node)
      },
    })
    assert.deepEqual([failover.before, failover.after === owner], [owner, false])
    assert.ok(failover.outageMs < 2000, `${failover.outageMs} ms`)
    const line = /gratuitous ARP no longer suppressed for .*: the node no longer answers/
    await waitFor(() => line.test(lab.logs(`speaker-${failover.after}`)), 'the log line, which follows the packets')
    await lab.heal()
    await ownerIsBack()
  })
})

function output(child: ChildProcess): () => string {
  let text = ''
  for (const stream of [child.stdout, child.stderr])
    stream?.on('data', data => {
      text += data
    })
  return () => text
}
