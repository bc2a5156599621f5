/** With up to eight addresses, a speaker stays below the 15 frames a second at which ARP inspection shuts a port. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { startLab, waitFor } from '../../../src/lab/index.ts'
import { peakRate } from '../../../src/testing/system/peak-rate.ts'
import { isAnsweredAlone, whyNoLab } from '../../framework/lab/harness.ts'
import { capture } from '../../framework/traffic/capture.ts'
import { podYaml, poolYaml, resourceYaml, serviceYaml } from '../../framework/workloads/index.ts'

/** Of node1 and node2, the election prefers node2 for these. */
const ADDRESSES = [200, 201, 202, 204, 206, 210, 213, 214].map(host => `192.168.10.${host}`)
const TWO_NODES = '{ matchExpressions: [{ key: kubernetes.io/hostname, operator: In, values: [node1, node2] }] }'
/** Requests and gratuitous replies. The speaker pads its frames to 60 bytes, and the kernel does not on a veth. */
const UNASKED = 'arp and len = 60 and (broadcast or arp[7] = 1)'
/** The rounds of gratuitous packets take 4.4 s, and the limit can hold back any of them for about a second. */
const ROUNDS_MS = 5500
/** An announcement is a request and a reply. */
const FIRST_FRAMES = 2

for (const count of [2, 8])
  test(`${count} addresses move after a failure, and after the return`, { skip: whyNoLab() ?? false }, async t => {
    const lab = await startLab({ name: `arprate${count}` })
    t.after(() => lab.close())
    const addresses = ADDRESSES.slice(0, count)

    /** Waits until the node has sent all its rounds for the addresses, and checks their rate. */
    async function movesTo(node: string, event: string, cause: () => Promise<void>): Promise<void> {
      const { lines, end } = await capture(UNASKED, ['-tt', '-Q', 'out'], lab.node(node).netns)
      t.after(end)
      await cause()
      const frames = () => lines.map(line => ({ line, atMs: Number.parseFloat(line) * 1000 }))
      for (const address of addresses) {
        const gratuitous = new RegExp(`tell ${address},|Reply ${address} `)
        const announcements = () => frames().filter(({ line }) => gratuitous.test(line))
        const first = await waitFor(() => announcements()[0], `${node} to announce ${address}`, 30_000)
        await waitFor(() => announcements().length > FIRST_FRAMES, `a repetition of ${address}`, 30_000)
        await waitFor(() => Date.now() > first.atMs + ROUNDS_MS, `the rounds of ${address} to end`, 30_000)
        await waitFor(() => isAnsweredAlone(lab.client, address, lab.node(node)), `${node} alone to answer`)
      }
      const peak = peakRate(frames())
      t.diagnostic(`${event}: at most ${peak} frames in a second`)
      assert.ok(peak < 15, `${event}: ${peak} frames in a second`)
    }

    const services = addresses.map((ip, index) => serviceYaml(`web-${index}`, 'web', `loadBalancerIP: ${ip}`))
    await lab.apply(poolYaml('lan', '192.168.10.200-192.168.10.250') + podYaml('web-0', 'web', 'node3'))
    await lab.apply(resourceYaml('L2Advertisement', 'lan', `nodeSelectors: [${TWO_NODES}]`))
    await movesTo('node2', 'new Services', () => lab.apply(services.join('')))
    await movesTo('node1', 'failure', () => lab.cut('node2'))
    await movesTo('node2', 'return', () => lab.heal())
  })
