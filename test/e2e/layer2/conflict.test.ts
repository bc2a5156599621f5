/** Another host uses the address of a Service: the speaker reports the conflict, and the address keeps its owner. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { DEMO_MANIFEST, type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { metricsOf } from '../../framework/lab/commands.ts'
import { addressOf, whyNoLab } from '../../framework/lab/harness.ts'
import { POOL_SIX, serviceYaml } from '../../framework/workloads/index.ts'

const skip = whyNoLab() ?? false
const CLAIMANT = fileURLToPath(new URL('claimant.ts', import.meta.url))
const IPV6 = 'ipFamilies: [IPv6]'
/** The longest pause between two repetitions in the first 36 s. */
const REPETITION_MS = 12_000

interface Claimed {
  readonly address: string
  readonly owner: string
}

describe('an address conflict with another host', { skip }, () => {
  let lab: Lab

  before(async () => {
    lab = await startLab({ name: 'l2bconflict', notReadyAfterMs: 1000 })
    const six = serviceYaml('six', 'web', IPV6) + serviceYaml('probed', 'web', IPV6)
    await lab.apply(`${DEMO_MANIFEST}---${POOL_SIX}${six}`)
  })
  after(() => lab?.close())

  async function claimed(name: string): Promise<Claimed> {
    const address = await addressOf(lab, name)
    return { address, owner: await waitFor(() => lab.owner(address), `an owner of ${address}`) }
  }
  async function warnings(about: string): Promise<string[]> {
    const columns = 'custom-columns=REASON:.reason,SERVICE:.involvedObject.name,MESSAGE:.message'
    const { stdout } = await lab.kubectl(['get', 'events', '--field-selector=type=Warning', '-o', columns])
    return stdout.split('\n').filter(line => new RegExp(`^addressConflict +${about} `).test(line))
  }
  /** The conflicts in the logs of all speakers. */
  const logged = (address: string) =>
    lab.plan.nodes.flatMap(({ name }) =>
      lab
        .logs(`speaker-${name}`)
        .split('\n')
        .filter(line => line.includes('"event":"addressConflict"') && line.includes(`"ip":"${address}"`)),
    )
  /** The value that the owner's speaker has for the address. */
  async function metric(name: string, { address, owner }: Claimed): Promise<number> {
    const lines = (await metricsOf(lab.node(owner))).split('\n')
    const line = lines.find(text => text.startsWith(`${name}{`) && text.includes(`ip="${address}"`))
    return Number(line?.split(' ').at(-1) ?? 0)
  }
  /** The MAC address in the router's neighbor table, which changes with every gratuitous packet. */
  async function learnedMac(address: string): Promise<string | undefined> {
    const { stdout } = await lab.router.exec(['ip', '-j', 'neigh', 'show', address])
    return (JSON.parse(stdout || '[]') as { lladdr?: string }[])[0]?.lladdr
  }
  async function isReported(name: string, of: Claimed, claim: () => Promise<unknown>): Promise<void> {
    const found = await waitFor(async () => {
      await claim()
      return (await warnings(name))[0]
    }, 'an event')
    const words = `another host, ${lab.client.mac}, claims ${of.address} on interface "eth0" of node "${of.owner}"`
    assert.ok(found.includes(words), found)
    assert.equal((await warnings(name)).length, 1, 'the earlier takeovers were not reported')
    assert.equal(logged(of.address).length, 1)
    assert.ok((await metric('metallb_layer2_conflicts_detected', of)) > 0)
  }

  test('the takeovers of a speaker restart are no conflict', async () => {
    const all = [await claimed('web'), await claimed('six'), await claimed('probed')]
    for (const owner of new Set(all.map(of => of.owner))) {
      await lab.restartSpeaker(owner)
      // ARP does not show that the speaker is back: meanwhile another node answers with the owner's MAC.
      for (const of of all)
        await waitFor(
          async () => (await metric('metallb_speaker_announced', of)) === 1,
          `${of.owner} to announce ${of.address}`,
        )
    }
  })

  /** Commands of the client that announce the address as its own. */
  const announcements = {
    web: (address: string) => ['arping', '-U', '-P', '-c', '1', '-w', '0.1', '-i', 'eth0', '-S', address, address],
    six: (address: string) => [process.execPath, CLAIMANT, lab.client.mac, address],
  }
  for (const name of ['web', 'six'] as const)
    test(`a conflict for ${name} is reported in event, log and metric`, async () => {
      const of = await claimed(name)
      const { address, owner } = of
      const claim = () => lab.client.exec(announcements[name](address))
      await lab.router.exec(['bash', '-c', `echo > /dev/udp/${address}/9`])
      await waitFor(async () => (await learnedMac(address)) === lab.node(owner).mac, 'the router to learn the owner')
      await waitFor(async () => {
        await claim()
        return (await learnedMac(address)) === lab.client.mac
      }, 'the router to learn the other host')
      await isReported(name, of, claim)
      assert.equal(await lab.owner(address), owner)
    })

  test('when the address is moved to another host, clients move once, and outlast the old Service', async () => {
    const { address } = await claimed('web')
    await lab.client.exec(['ip', 'addr', 'add', `${address}/32`, 'dev', 'eth0'])
    // A speaker repeats its announcements for two minutes after a restart, as these have had.
    for (let second = 0; second < 5; second++) {
      await lab.client.exec(announcements.web(address))
      await sleep(1000)
    }
    for (const endMs = Date.now() + REPETITION_MS; Date.now() < endMs; await sleep(200))
      assert.equal(await learnedMac(address), lab.client.mac)
    await lab.kubectl(['delete', 'service', 'web'])
    const { stderr } = await lab.router.exec(['timeout', '5', 'bash', '-c', `echo > /dev/tcp/${address}/80`])
    assert.match(stderr, /Connection refused/, 'the new host answers')
  })

  test("another host's duplicate address detection fails for an announced address, and is reported", async () => {
    const of = await claimed('probed')
    const remove = () => lab.client.exec(['ip', 'addr', 'del', `${of.address}/64`, 'dev', 'eth0'])
    await isReported('probed', of, async () => {
      await lab.client.exec(['ip', 'addr', 'add', `${of.address}/64`, 'dev', 'eth0'])
      await waitFor(async () => {
        const { stdout } = await lab.client.exec(['ip', '-6', 'addr', 'show', 'dev', 'eth0'])
        return stdout.includes('dadfailed')
      }, 'duplicate address detection to fail')
      await remove()
    })
    assert.equal(await lab.owner(of.address), of.owner)
  })
})
