import type { KubeObject } from '../../../../core/kubernetes/object.ts'
import type { Connection } from '../../../../speaker-api/index.ts'
import {
  aboutService,
  byNode,
  closed,
  type Fault,
  IP,
  probed,
  TO,
  testPhase,
} from '../../../../testing/inspect/diagnosis.ts'
import { service, slice } from '../../../../testing/kubernetes/cluster-objects.ts'

const ANSWERS = 'pass answer: 1 endpoint accepts connections'
const ENDPOINT = 'answer @n2: the endpoint 10.0.0.1 port 8080 on n2'
const NETWORK = /^next: run tcpdump -n -i any host 10.0.0.1 on .*n3 and n2/
const LOOK_AT_POD = 'next: see whether the endpoint listens on port 8080'
const COMPARE = /^next: give the port the same name/
const UNTESTED = [
  'unknown untested: endpoints that are not known as Pods or nodes were not tested (203.0.113.9)',
  /^next: .*--any-endpoint$/,
]

const fromAll = (...connections: Connection[]) => aboutService(probed(byNode(() => ({ connections }))))
const cutOff = (nodes: string[], fault?: Fault) =>
  aboutService({
    ...probed(Object.fromEntries(nodes.map(node => [node, { connections: [closed(TO.endpoint)] }]))),
    ...fault,
  })
const withPorts = (port: object, names: string[], changes: object = {}) =>
  aboutService({
    ...probed(),
    objects: {
      service: service('web', IP, { ports: [{ port: 80, ...port }] }),
      slice: { ...slice('web', 'n2'), ports: names.map(name => ({ name })), ...changes } as KubeObject,
      empty: {
        ...slice('web', 'n2'),
        metadata: { ...slice('web', 'n2').metadata, name: 'web-2' },
        endpoints: [],
      } as KubeObject,
      foreign: { ...slice('other', 'n2'), ports: [port] } as KubeObject,
    },
  })

testPhase('endpoints', [
  ['one answers', () => aboutService(probed()), ANSWERS],
  ['two ports of one endpoint count once', () => fromAll(TO.endpoint, { ...TO.endpoint, port: 8081 }), ANSWERS],
  [
    'silence on UDP is not a test, also on port 53 without a DNS query',
    () => fromAll(TO.endpoint, { ...TO.endpoint, port: 53, protocol: 'UDP' }),
    ANSWERS,
    'skipped answer: UDP port 53 was not tested: a server need not answer an empty datagram',
  ],
  ['nobody probed', () => aboutService(), 'skipped answer: only the speakers of a running cluster can test it'],
  [
    'no speaker can probe',
    () => aboutService(probed({}, { answers: [] })),
    'unknown answer: no speaker could be queried for a test',
  ],
  ['no speaker tries the endpoint', () => fromAll(closed(TO.address)), 'skipped answer: no endpoint could be tested'],
  [
    'all are outside',
    () => aboutService(probed(byNode(() => ({ connections: [], untested: ['203.0.113.9'] })))),
    ...UNTESTED,
  ],
  ['one is outside', () => aboutService(probed({ n1: { untested: ['203.0.113.9'] } })), ANSWERS, ...UNTESTED],
  [
    'it refuses',
    () => fromAll(closed(TO.endpoint, 'connection refused')),
    `fail ${ENDPOINT} accepts no connection: connection refused`,
    LOOK_AT_POD,
  ],
  [
    'one without a node refuses',
    () => fromAll(closed({ ...TO.endpoint, on: undefined })),
    'fail answer: the endpoint 10.0.0.1 port 8080 accepts no connection: no answer',
    LOOK_AT_POD,
  ],
  [
    'the announcing node does not reach it',
    () => cutOff(['n1', 'n3']),
    `fail ${ENDPOINT} answers its own node, but not n1, n3: no answer`,
    NETWORK,
  ],
  [
    'another node does not reach it',
    () => cutOff(['n3']),
    `warn ${ENDPOINT} answers n1, its own node, but not n3: no answer`,
    NETWORK,
  ],
  [
    'with policy Local only its own node counts',
    () => cutOff(['n1', 'n3'], { objects: { service: service('web', IP, { externalTrafficPolicy: 'Local' }) } }),
    'pass answer: 1 endpoint accepts connections',
  ],
  [
    'large packets are lost',
    () => aboutService(probed({ n1: { connections: [{ ...TO.endpoint, loses: 1450 }] } })),
    'fail large-packets @n2: large packets are lost between n1 and the endpoint 10.0.0.1 port 8080 on n2: ' +
      'short ones pass, and those of 1450 bytes do not',
    /^next: give every interface on the path the same MTU/,
  ],
  [
    'one ready endpoint is enough to miss a port',
    () =>
      withPorts({ name: 'web' }, ['www'], {
        endpoints: [{ addresses: ['10.0.0.1'] }, { addresses: ['10.0.0.2'], conditions: { ready: false } }],
      }),
    /^fail port/,
    COMPARE,
  ],
  ['the port is found by its name', () => withPorts({ name: 'web', targetPort: 'http' }, ['web']), ANSWERS],
  [
    'no Pod has the target port',
    () => withPorts({ targetPort: 'http' }, []),
    'fail port: port 80 of the Service leads nowhere: no ready Pod has a TCP container port named http',
    /^next: change targetPort http/,
  ],
  [
    'the EndpointSlice names it otherwise',
    () => withPorts({ name: 'web' }, ['www']),
    /^fail port: port 80 .* leads nowhere: its name is "web", and the ports of its EndpointSlices are named "www"$/,
    COMPARE,
  ],
  [
    'without ready endpoints there are no ports',
    () =>
      withPorts({ targetPort: 'http' }, [], { endpoints: [{ addresses: ['10.0.0.1'], conditions: { ready: false } }] }),
    ANSWERS,
  ],
])
