/** What the baseline excuses: the closing check never blames the run for it. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import { fakeHost } from '../../testing/install/host.ts'
import {
  advertisement,
  node,
  object,
  peer,
  pool,
  service,
  slice,
  speakerPod,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { readBaseline } from './baseline.ts'

const inDefault = (one: KubeObject) => withMetadata(one, { namespace: 'default' })
const inOurs = (one: KubeObject) => withMetadata(one, { namespace: 'metallb-system' })

const OBJECTS = [
  node('n1'),
  node('n2'),
  speakerPod('n1'),
  speakerPod('n2'),
  inOurs(pool('first', ['192.0.2.10-192.0.2.19'])),
  ...[service('web', '192.0.2.10'), service('dns', '192.0.2.11'), service('pending')].map(inDefault),
  ...[slice('web', 'n1'), slice('dns', 'n1')].map(inDefault),
]
const LAYER_2 = [inOurs(advertisement)]
const BGP = [peer('router'), object('metallb.io/v1beta1', 'BGPAdvertisement', { name: 'all' })].map(inOurs)
const BOTH_SERVICES = ['default/web', 'default/dns']

const problem = (part: string, code: string, about: object) => ({
  status: 'fail',
  part,
  code,
  services: [],
  nodes: [],
  routers: [],
  ...about,
})
const sessionsDown = (...nodes: string[]) => problem('bgp', 'sessionDown', { routers: ['router'], nodes })
const DNS_NOT_ANNOUNCED = problem('services', 'notAnnounced', { services: ['default/dns'] })

interface Before {
  readonly verb?: string
  readonly configuration?: readonly KubeObject[]
  readonly problems?: readonly object[]
  readonly acceptedLosses?: readonly { service: string }[]
}

function baselineOf({ verb = 'upgrade', configuration = LAYER_2, problems = [], acceptedLosses = [] }: Before) {
  const cluster = {
    namespace: 'metallb-system',
    get: async () => [],
    list: async ({ kind }: ResourceType<KubeObject>) => [...OBJECTS, ...configuration].filter(one => one.kind === kind),
    status: async () => ({ problems, routers: [], unread: [] }),
  }
  return readBaseline(
    { ...fakeHost(), hash: sha256 } as never,
    cluster as never,
    { verb, acceptedLosses, objects: [] } as never,
  )
}

const SERVED: Record<string, [before: Before, served: string[]]> = {
  'every Service that has an address and is announced': [{}, BOTH_SERVICES],
  'no Service at a first installation': [{ verb: 'install' }, []],
  'no Service that had failed': [{ problems: [DNS_NOT_ANNOUNCED] }, ['default/web']],
  'no Service whose loss is accepted': [{ acceptedLosses: [{ service: 'default/web' }] }, ['default/dns']],
  'no Service that nothing advertises': [{ configuration: [] }, []],
  'a Service that is only named by a problem of another part': [
    { problems: [problem('speakers', 'speakerNotReady', { nodes: ['n2'], services: ['default/dns'] })] },
    BOTH_SERVICES,
  ],
  'a Service that has only a warning': [{ problems: [{ ...DNS_NOT_ANNOUNCED, status: 'warn' }] }, BOTH_SERVICES],
  'a Service of which upstream reports nothing': [{ verb: 'take over', problems: [DNS_NOT_ANNOUNCED] }, BOTH_SERVICES],
  'a Service with one BGP session left': [{ configuration: BGP, problems: [sessionsDown('n1')] }, BOTH_SERVICES],
  'no Service whose BGP sessions were all down': [{ configuration: BGP, problems: [sessionsDown('n1', 'n2')] }, []],
  'every Service with an address if the configuration is not valid': [
    { configuration: [inOurs(pool('broken', ['no address']))] },
    BOTH_SERVICES,
  ],
}
for (const [what, [before, expected]] of Object.entries(SERVED))
  test(`the baseline protects ${what}`, async () => {
    const { served } = await baselineOf(before)
    assert.deepEqual([...served.keys()], expected)
  })

test('the baseline excuses a failure only where it was, and no warning', async () => {
  const warning = problem('speakers', 'speakerRestarts', { nodes: ['n1'], status: 'warn' })
  const problems = [sessionsDown('n1'), problem('speakers', 'speakerNotReady', { nodes: ['n2'] }), warning]
  for (const verb of ['upgrade', 'take over']) {
    const { failures } = await baselineOf({ verb, problems })
    assert.deepEqual([...failures], ['session router n1', 'speakerNotReady n2'], verb)
  }
})
