/** Two speakers of this checkout beside one of the last release, or of upstream: all elect the same owners. */
import assert from 'node:assert/strict'
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { sha256 } from '../../../src/adapters/system/hash.ts'
import { winnerOf } from '../../../src/core/election/index.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { DRAIN_LABEL, EXCLUDE_LABEL } from '../../../src/core/kubernetes/service.ts'
import { type Lab, SERVICE_RANGE, startLab } from '../../../src/lab/index.ts'
import { eventually } from '../../framework/eventually.ts'
import { setUp } from '../../framework/kubernetes/setup/images.ts'
import { buildRelease, LAST_RELEASE, NEWEST_UPSTREAM, needs } from '../../framework/kubernetes/setup/releases.ts'
import { kubectl } from '../../framework/lab/commands.ts'
import { addressOf, arp, isAnswered, whyNoLab } from '../../framework/lab/harness.ts'
import { upstreamFolder } from '../../framework/programs.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

const NODES = ['node1', 'node2', 'node3']
/** The node of the other speaker. */
const OTHER = 'node3'
const SERVICES = Array.from({ length: 9 }, (_, index) => `web-${index}`)
/** Upstream's speaker has these flags too. */
const COMMON_FLAG = /^--(namespace|pod-name|kubeconfig|node-name|ml-[a-z-]+)=/

describe(`beside a speaker of ${LAST_RELEASE.version}`, { skip: whyNoLab() ?? needs(LAST_RELEASE).skip }, () => {
  const command = async () => [
    process.execPath,
    join((await buildRelease(LAST_RELEASE))!, LAST_RELEASE.bundle),
    'speaker',
  ]
  tests(command, { knowsDrain: true })
})

describe(`beside a speaker of upstream ${NEWEST_UPSTREAM}`, { skip: whyNoLab() ?? false }, () => {
  const command = async () => {
    await setUp(`install_upstream ${NEWEST_UPSTREAM}`)
    return [join(upstreamFolder(NEWEST_UPSTREAM), 'speaker')]
  }
  tests(command, { knowsDrain: false })
})

function tests(commandOfOther: () => Promise<string[]>, { knowsDrain }: { knowsDrain: boolean }): void {
  let lab: Lab
  let other: ChildProcess | undefined
  let addresses: string[]

  before(async () => {
    const command = await commandOfOther()
    lab = await startLab({ name: 'others', sysNice: true })
    const services = SERVICES.map(name => serviceYaml(name, 'web')).join('')
    await lab.apply(layer2Yaml('lan', SERVICE_RANGE) + podYaml('web', 'web', 'node2') + services)
    addresses = await Promise.all(SERVICES.map(name => addressOf(lab, name)))
    const words = readFileSync(`/proc/${lab.pid(`speaker-${OTHER}`)}/cmdline`, 'utf8').split('\0')
    await lab.stopSpeaker(OTHER)
    other = lab.node(OTHER).start([...command, ...words.filter(word => COMMON_FLAG.test(word))])
    other.stdout!.resume()
    other.stderr!.resume()
    await untilAllAreMembers()
  })
  after(async () => {
    if (other?.kill('SIGKILL')) await once(other, 'close')
    await lab?.close()
  })

  /** The router asks, so that only gratuitous packets change the client's ARP table. */
  async function ownerOf(address: string): Promise<string> {
    const macs = await arp(lab.router, address)
    assert.equal(macs.length, 1, `nodes that answer for ${address}`)
    return NODES.find(node => lab.node(node).mac === macs[0])!
  }

  /** Waits until each address is answered by the winner among these nodes, and by no other. */
  async function untilElectedAmong(nodes: readonly string[]): Promise<void> {
    const winners = addresses.map(address => winnerOf(nodes, parseAddress(address)!, sha256))
    assert.deepEqual(new Set(winners), new Set(nodes), 'each node has an address')
    await eventually(async () => assert.deepEqual(await Promise.all(addresses.map(ownerOf)), winners))
  }

  /** ARP cannot tell: while a speaker is absent, the others answer with the MAC of its node. */
  function untilAllAreMembers(): Promise<void> {
    return eventually(async () => {
      for (const node of NODES.filter(node => node !== OTHER)) {
        const lines = lab.logs(`speaker-${node}`).split('\n')
        const last = lines.findLast(line => /"Node(Join|Leave)"/.test(line) && line.includes(OTHER))
        assert.match(last ?? '', /"NodeJoin"/)
      }
    })
  }

  async function assertServed(): Promise<void> {
    for (const address of addresses) assert.ok(await isAnswered(lab.client, `http://${address}/`, 10_000), address)
  }

  test('each address has one owner', async () => {
    await untilElectedAmong(NODES)
    await assertServed()
  })

  for (const lost of ['node1', OTHER])
    test(`when ${lost} is cut off, each of its addresses gets one successor, and then returns`, async () => {
      await lab.cut(lost)
      try {
        await untilElectedAmong(NODES.filter(node => node !== lost))
        await assertServed()
      } finally {
        await lab.heal()
      }
      await untilAllAreMembers()
      await untilElectedAmong(NODES)
    })

  for (const flapping of ['node1', OTHER])
    test(`after a short flap of ${flapping}, each address has one owner again`, async () => {
      await lab.cut(flapping)
      await sleep(2000)
      await lab.heal()
      await untilAllAreMembers()
      await untilElectedAmong(NODES)
      await assertServed()
    })

  test(`a drained node ${knowsDrain ? 'hands its addresses over' : 'keeps its addresses'}`, async () => {
    await kubectl(lab, 'label', 'node', 'node1', `${DRAIN_LABEL}=true`)
    if (knowsDrain) await untilElectedAmong(['node2', OTHER])
    else {
      // All speakers obey this later label. Once the addresses of node2 have moved, they have seen the drain too.
      await kubectl(lab, 'label', 'node', 'node2', `${EXCLUDE_LABEL}=true`)
      await untilElectedAmong(['node1', OTHER])
    }
    await assertServed()
  })
}
