// The process of the simulated speakers. Each message from its parent adds one.
import { readSecrets } from '../../src/apps/speaker/memberlist-keys.ts'
import { writeMeta } from '../../src/control/speaker/membership/meta.ts'
import { SimulatedHeartbeats, STATUS } from './heartbeats.ts'
import type { Setup, Speaker } from './index.ts'
import { SimulatedMembers } from './members.ts'

const setup: Setup = JSON.parse(process.argv[2]!)
const secret = readSecrets(setup.keyDirectory)[0]!
const members = new SimulatedMembers(setup, secret)
const heartbeats = setup.isUpstream ? undefined : new SimulatedHeartbeats(setup.real, secret)
const meta = heartbeats && writeMeta({ ...STATUS, fast: true, heartbeats: true, stable: true, macs: [] })

await members.listen()
process.on('message', async (speaker: Speaker) => {
  await heartbeats?.add(speaker)
  await members.add(speaker, meta)
})
process.on('disconnect', () => process.exit())
process.send!('ready')
