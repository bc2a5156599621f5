// Plays the membership of many speakers in one process, and prints a line when all have joined. Each runs memberlist.
// Their heartbeats are scripted and go only to the speakers of the lab, because one process cannot run a mesh of
// hundreds.
import { aesGcm } from '../src/adapters/system/aead.ts'
import { systemClock as clock } from '../src/adapters/system/clock.ts'
import { hmacSha256 } from '../src/adapters/system/hmac.ts'
import { systemRandom as random } from '../src/adapters/system/random.ts'
import { systemStreams } from '../src/adapters/system/tcp.ts'
import { openUdp } from '../src/adapters/system/udp.ts'
import { readSecrets } from '../src/apps/speaker/memberlist-keys.ts'
import { writeMeta } from '../src/control/speaker/membership/meta.ts'
import { parseAddress } from '../src/core/ip/index.ts'
import { silent } from '../src/ports/index.ts'
import {
  DEFAULT_TIMING,
  decodeHeartbeat,
  encodeHeartbeat,
  ringChecksum,
  ringIntervalMs,
  ringJitterMs,
  ringOf,
} from '../src/protocols/heartbeat/index.ts'
import { FAST_LAN, keyOf, Memberlist } from '../src/protocols/memberlist/index.ts'

interface Speaker {
  readonly name: string
  readonly address: string
}

export interface Setup {
  readonly extra: readonly Speaker[]
  /** The lab's own speakers. */
  readonly real: readonly Speaker[]
  readonly keyDirectory: string
}

const MEMBERLIST_PORT = 7946
const HEARTBEAT_PORT = 7947
const STATUS = { joining: false, interfaces: ['eth0'] }

const { extra, real, keyDirectory }: Setup = JSON.parse(process.argv[2]!)
const secret = readSecrets(keyDirectory)[0]!
const hmac = hmacSha256(secret)
const names = [...extra, ...real].map(({ name }) => name)

/** Answers each packet of the mesh, and sends regular ones if its successor is a speaker of the lab. */
async function startHeartbeats({ name: node, address }: Speaker): Promise<void> {
  const socket = await openUdp({ address, port: HEARTBEAT_PORT })
  const ring = ringOf(
    node,
    names.filter(name => name !== node),
  )
  const successor = real.find(({ name }) => name === ring.successor)?.address
  const intervalMs = ringIntervalMs(DEFAULT_TIMING)
  const own = { ...STATUS, node, boot: 1n, leaving: false, respond: false, missing: [] }
  let sequence = 0
  const send = (to: string, receiverBoot: bigint): void => {
    const next = to === successor ? { toSuccessor: true, intervalMs } : { intervalMs: 0 }
    const packet = { ...own, ...next, receiverBoot, sequence: ++sequence, ring: ringChecksum(ring, sequence) }
    socket.send(encodeHeartbeat(packet, hmac), to, HEARTBEAT_PORT)
  }
  socket.receive(({ data, from }) => {
    const { boot, toSuccessor } = decodeHeartbeat(data, hmac)
    if (!toSuccessor) send(from, boot)
  })
  if (successor !== undefined) setInterval(() => send(successor, 0n), intervalMs - ringJitterMs(DEFAULT_TIMING))
}

async function startMemberlist({ name, address: text }: Speaker): Promise<Memberlist> {
  const local = { address: parseAddress(text)!, port: MEMBERLIST_PORT }
  const socket = await openUdp({ ...local, address: text })
  const meta = writeMeta({ ...STATUS, fast: true, heartbeats: true, stable: true, macs: [] })
  // These speakers learn all members by joining, so they need not gossip.
  const config = { ...FAST_LAN, retransmitMult: 0 }
  const system = { clock, random, log: silent, socket, connect: systemStreams.connect }
  const keyring = { keys: [aesGcm(keyOf(secret))], verifyIncoming: true, sealOutgoing: true }
  const list = new Memberlist({ ...local, ...system, name, meta, config, hasHeartbeat: () => true }, keyring)
  await systemStreams.listen(local, stream => list.accept(stream))
  list.start()
  return list
}

/** A failed join is repeated by the caller. */
const join = (list: Memberlist): Promise<void> =>
  list.join(parseAddress(real[0]!.address)!, MEMBERLIST_PORT).catch(() => {})

const lists: Memberlist[] = []
for (const speaker of extra) {
  lists.push(await startMemberlist(speaker))
  await join(lists.at(-1)!)
}
for (const list of lists) while (list.present().length < extra.length + real.length) await join(list)
for (const speaker of extra) await startHeartbeats(speaker)
console.log('joined')
