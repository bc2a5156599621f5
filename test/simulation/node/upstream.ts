/** Upstream's speaker as others see it: memberlist with LAN timing and no metadata, and an election by hash alone. */
import { sha256 } from '../../../src/adapters/system/hash.ts'
import { nodes as nodeType } from '../../../src/api/index.ts'
import { electionOrder } from '../../../src/core/election/index.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { silent, type Task } from '../../../src/ports/index.ts'
import { LAN, Memberlist } from '../../../src/protocols/memberlist/index.ts'
import { addressOf } from '../network/plan.ts'
import { Layer2Thread } from './layer2-thread.ts'
import type { SpeakerProgram, SpeakerSurroundings } from './speaker.ts'

const PORT = 7946
const REJOIN_MS = 60_000
const LEAVE_MS = 1000

export function buildUpstreamSpeaker({ world, node, process, api }: SpeakerSurroundings): SpeakerProgram {
  const thread = new Layer2Thread(world, node, process, {})
  const own = { address: parseAddress(addressOf(node))!, port: PORT }
  const { connect, listen } = world.network.streams(process, addressOf(node))
  const list = new Memberlist({
    ...own,
    name: node,
    config: LAN,
    clock: process,
    random: world.dice,
    log: silent,
    socket: world.network.open(process, addressOf(node), PORT),
    connect,
    event: () => process.after(0, elect),
  })
  const members = () => new Set([node, ...list.present().map(({ name }) => name)])
  const nodes = api.of(nodeType)

  function elect(): void {
    if (!nodes.synced) return
    // An advertisement selects only nodes that have a Node object.
    const candidates = new Set([...members()].filter(name => nodes.get({ name }) !== undefined))
    const addresses = world.setup.services.map(service => parseAddress(service.addresses[0]!)!)
    const won = addresses.filter(
      address => electionOrder({ candidates, address, scores: new Map() }, sha256)[0] === node,
    )
    void thread.client.update(won.map(address => ({ address, interfaces: 'all' })))
  }

  async function join(): Promise<void> {
    for (const other of world.setup.nodes)
      if (!members().has(other)) await list.join(parseAddress(addressOf(other))!, PORT).catch(() => {})
    elect()
    process.after(REJOIN_MS, () => void join())
  }

  const membership: Task = {
    name: 'memberlist',
    async start() {
      await listen(own, stream => list.accept(stream))
      list.start()
      nodes.subscribe(elect)
      void nodes.whenSynced().then(elect)
      void join()
    },
    stop: () => list.leave(LEAVE_MS),
  }
  return { tasks: [thread.client, membership], thread }
}
