/** Speakers that do not see each other. */

import { once } from 'node:events'
import { node, rolledOut } from '../../framework/kubernetes/cluster.ts'
import type { Fault } from '../fault.ts'
import { document } from '../objects.ts'
import { all } from '../scene.ts'
import { answers, inTurn, twoOwners } from '../symptoms.ts'
import { change, changeSpeakerContainer, localApp, logShows, onOwner, podIsReady, withNewSpeakers } from './scene.ts'

/** Takes the port as soon as the speaker lets go of it. */
const HOLD_PORT = `const server = require('node:net').createServer(socket => socket.destroy())
server.on('error', () => setTimeout(() => server.listen(7946), 20)).listen(7946)`

export const MEMBERSHIP: readonly Fault[] = [
  {
    name: 'the firewall of one node drops what other speakers send',
    provoke: scene => onOwner(scene, 'input', 'meta l4proto { tcp, udp } th dport 7946-7947 drop'),
    shows: twoOwners,
    advises: /7946/,
  },
  {
    name: 'the firewall of one node passes only TCP between the speakers',
    provoke: scene => onOwner(scene, 'input', 'udp dport 7946-7947 drop'),
    shows: logShows('speaker', /over TCP but UDP probes failed/),
    status: 'warn',
    says: /only by TCP/,
  },
  {
    name: 'another program has the port of memberlist',
    async provoke(scene) {
      const remove = await scene.create(localApp('swarm'))
      await inTurn(podIsReady, answers)(scene, 'swarm')
      const holder = node('node3').start([process.execPath, '-e', HOLD_PORT])
      return all(remove, await withNewSpeakers(() => Promise.all([once(holder, 'exit'), holder.kill()]), 'node3'))
    },
    service: 'swarm',
    shows: logShows('speaker', /EADDRINUSE|in use/),
    advises: /7946/,
  },
  {
    name: 'one speaker has another memberlist key',
    // A change of their common Secret would reach the other speakers too, at any moment.
    async provoke(scene) {
      const metadata = { name: 'other-key', namespace: 'metallb-system' }
      const stringData = { secretkey: 'another key'.repeat(8) }
      const remove = await scene.create(document({ apiVersion: 'v1', kind: 'Secret', metadata, stringData }))
      const volumes = [{ name: 'memberlist', secret: { secretName: metadata.name } }]
      const spec = { updateStrategy: { type: 'OnDelete', rollingUpdate: null }, template: { spec: { volumes } } }
      return all(remove, await withNewSpeakers(await change('daemonset/speaker', { spec }), 'node3'))
    },
    shows: logShows('speaker', /BAD_KEY|BAD_HMAC|decrypt/),
    says: /memberlist key/,
  },
  {
    name: 'the speakers look for each other by other labels',
    provoke: () =>
      changeSpeakerContainer({ env: [{ name: 'METALLB_ML_LABELS', value: 'app=metal,component=speaker' }] }),
    shows: inTurn(rolledOut, twoOwners),
    advises: /METALLB_ML_LABELS|--ml-labels/,
  },
  {
    name: 'memberlist is bound to the loopback address',
    provoke: () =>
      changeSpeakerContainer({ env: [{ name: 'METALLB_ML_BIND_ADDR', value: '127.0.0.1', valueFrom: null }] }),
    shows: inTurn(rolledOut, twoOwners),
    says: /METALLB_ML_BIND_ADDR.*127\.0\.0\.1/,
  },
]
