/** Services with an address that no node announces, or that several do. */
import type { Fault } from './fault.ts'
import { poolWithService } from './objects.ts'
import { all, type LabScene, type Scene } from './scene.ts'
import { arpAnswers, hasAddress, twoOwners } from './symptoms.ts'

const EXCLUDE = 'node.kubernetes.io/exclude-from-external-load-balancers'

const label = (scene: Scene, node: string, name: string, value: string | null = '') =>
  scene.patch(`node ${node}`, { metadata: { labels: { [name]: value } } }, { metadata: { labels: { [name]: null } } })

const advertise = (scene: Scene, spec: object) =>
  scene.patch('l2advertisement lan -n metallb-system', { spec }, { spec: nothingOf(spec) })

const nothingOf = (spec: object) => Object.fromEntries(Object.keys(spec).map(name => [name, null]))

const unready = { status: { conditions: [{ type: 'Ready', status: 'False', reason: 'ContainersNotReady' }] } }

/** Packets of the speakers among themselves. */
const BETWEEN_SPEAKERS =
  ' chain forward {\n type filter hook forward priority 0\n ip protocol { tcp, udp } th dport 7946-7947 drop\n }'

export const ANNOUNCEMENT: readonly Fault<LabScene>[] = [
  {
    name: 'the selector matches no Pod',
    shows: hasAddress,
    provoke: scene => scene.service('lonely', 'wbe'),
    service: 'lonely',
    phase: 'announcement',
    says: /no Pod matches its selector app=wbe/,
  },
  {
    name: 'the only Pod is not ready',
    shows: arpAnswers(0),
    provoke: async scene => {
      const undo = await scene.service(
        'sick',
        'sick',
        '',
        'apiVersion: v1\nkind: Pod\nmetadata: { name: sick, labels: { app: sick } }\n' +
          'spec: { containers: [{ name: web, image: lab/web }] }\n---',
      )
      await scene.ready('sick')
      await scene.patch('pod sick', unready, unready, '--subresource=status')
      return undo
    },
    service: 'sick',
    phase: 'announcement',
    says: /sick.*not ready/,
  },
  {
    name: 'nothing advertises the pool',
    shows: hasAddress,
    provoke: scene => scene.create(poolWithService('quiet', '192.168.10.242/32')),
    service: 'quiet',
    phase: 'announcement',
    says: /no L2Advertisement/,
  },
  {
    name: 'every node has the label that excludes it',
    shows: arpAnswers(0),
    provoke: scene => scene.onEveryNode(node => label(scene, node, EXCLUDE)),
    phase: 'announcement',
    says: /exclude-from-external-load-balancers/,
  },
  {
    name: 'the advertisement selects no node',
    shows: arpAnswers(0),
    provoke: scene => advertise(scene, { nodeSelectors: [{ matchLabels: { rack: 'z' } }] }),
    phase: 'announcement',
    says: /no advertisement matching|select/,
  },
  {
    name: 'the advertisement selects other Services',
    shows: arpAnswers(0),
    provoke: scene => advertise(scene, { serviceSelectors: [{ matchLabels: { tier: 'front' } }] }),
    phase: 'announcement',
    says: /serviceSelectors of L2Advertisement lan wants tier=front/,
  },
  {
    name: 'the advertisement names an interface that no node has',
    shows: arpAnswers(0),
    provoke: scene => advertise(scene, { interfaces: ['eth9'] }),
    phase: 'announcement',
    says: /spec.interfaces of L2Advertisement lan has eth9/,
  },
  {
    name: 'the network of every node is unavailable',
    shows: arpAnswers(0),
    provoke: scene => {
      const condition = (status: string) => ({
        status: {
          conditions: [
            { type: 'Ready', status: 'True' },
            { type: 'NetworkUnavailable', status },
          ],
        },
      })
      return scene.onEveryNode(node =>
        scene.patch(`node ${node}`, condition('True'), condition('False'), '--subresource=status'),
      )
    },
    phase: 'announcement',
    says: /NetworkUnavailable|network/i,
  },
  {
    name: 'with policy Local, the node of the only Pod may not announce',
    shows: arpAnswers(0),
    provoke: async scene => {
      const pod =
        'apiVersion: v1\nkind: Pod\nmetadata: { name: alone, labels: { app: alone } }\n' +
        'spec: { nodeName: node2, containers: [{ name: web, image: lab/web }] }\n---'
      const undo = await scene.service('alone', 'alone', 'externalTrafficPolicy: Local', pod)
      return all(undo, await label(scene, 'node2', EXCLUDE))
    },
    service: 'alone',
    phase: 'announcement',
    says: /node2.*exclude/,
  },
  {
    name: 'the network between the nodes is split',
    shows: twoOwners,
    provoke: async scene => {
      const owner = await scene.ownerOf()
      await scene.lab.partition([[owner, 'client'], await scene.othersThan(owner)])
      return () => scene.lab.partition([]).then(() => arpAnswers(1)(scene, 'web'))
    },
    phase: 'announcement',
    says: /both announce the address by layer 2/,
  },
  {
    name: 'the ports between the speakers are blocked',
    shows: twoOwners,
    provoke: scene => scene.nft('switch', 'bridge', BETWEEN_SPEAKERS),
    phase: 'announcement',
    says: /announce the address by layer 2.*do not see each other/,
  },
]
