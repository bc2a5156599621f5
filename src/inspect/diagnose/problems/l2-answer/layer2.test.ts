import {
  aboutService,
  answeredBy,
  BY_BGP,
  byNode,
  ETH0,
  HIDDEN,
  IP,
  macOf,
  probed,
  testPhase,
  VIEWS,
} from '../../../../testing/inspect/diagnosis.ts'

const ANSWERED = 'pass answers: n1 (02:00:00:00:00:01) answers ARP for 192.0.2.10'
const UNANSWERED = 'fail answers @n1: n1 should answer ARP requests for 192.0.2.10, but n2, n3 got no answer'
const FILTERS = /^next: look for what filters ARP between the nodes/
const AVOID = /^next: take it out of IPAddressPool blue, or set spec.avoidBuggyIPs/
const DUPLICATE = 'fail duplicate #addressConflict'
const ON_N3 = 'next: look for what else answers on n3'

const about = (...probe: Parameters<typeof probed>) => aboutService(probed(...probe))
const unheard = byNode(() => ({ neighbors: [answeredBy()] }))
const alsoFrom = (...macs: string[]) => ({
  n2: { neighbors: [{ ...answeredBy(), answers: [macOf('n1'), ...macs].map(mac => ({ mac })) }] },
})
const everywhere = (changes: object) => byNode(() => ({ neighbors: [{ ...answeredBy('n1'), ...changes }] }))
const withMtu = (mtu: number) => ({
  interfaces: [
    { ...ETH0, name: 'wg0', mtu: 1420 },
    { ...ETH0, mtu },
  ],
})

testPhase('l2-answer', [
  ['it is answered', () => about(), ANSWERED],
  [
    'it is announced by BGP',
    () => aboutService({ objects: BY_BGP }),
    'skipped answers: no node announces the Service by layer 2',
  ],
  ['it is denied', () => aboutService(HIDDEN), 'unknown answers: you may not read which nodes announce the Service'],
  [
    'nobody probed',
    () => aboutService({ views: VIEWS }),
    'skipped answers: only the speakers of a running cluster can test it',
  ],
  ['no speaker can probe', () => about({}, { answers: [] }), 'unknown answers: no speaker could be queried for a test'],
  [
    'the probe is denied',
    () => about({}, { answers: [], silent: [{ node: 'n1', error: '403' }] }),
    'unknown answers: the speaker on n1 did not test it: 403',
  ],
  [
    'no other node can ask',
    () => about({ n2: { neighbors: [] }, n3: { neighbors: [] } }),
    /^skipped answers: no other node could ask who has 192.0.2.10$/,
    /^next: try arping/,
  ],
  ['one node gets no answer', () => about({ n3: unheard.n3! }), /^warn answers @n1: .* but n3 got no answer$/, FILTERS],
  [
    'a node in another subnet needs none',
    () => about({ n3: { neighbors: [{ ...answeredBy(), onLink: false }] } }),
    ANSWERED,
  ],
  ['no node gets an answer', () => about(unheard), UNANSWERED, FILTERS],
  [
    'requests are lost',
    () => about(unheard, { arrived: { [IP]: 0 } }),
    `${UNANSWERED}: no ARP request arrives`,
    FILTERS,
  ],
  [
    'replies are lost',
    () => about(unheard, { arrived: { [IP]: 1 } }),
    `${UNANSWERED}: the requests arrive, and the replies are lost`,
    /^next: look for protection against MAC or ARP spoofing/,
  ],
  [
    'only the IPv6 address is not answered',
    () => about({ n2: { neighbors: [answeredBy('n1'), { ...answeredBy(), ip: 'fd00::1' }] } }),
    ANSWERED,
    'fail answers @n1: n1 should answer NDP requests for fd00::1, but n2 got no answer',
    /^next: look for what filters NDP/,
  ],
  [
    'another host answers',
    () => about(alsoFrom('aa')),
    `${DUPLICATE}: a host outside the cluster (aa) answers for 192.0.2.10, which n1 announces`,
    /^next: give the other host another address/,
  ],
  [
    'another node answers',
    () => about({ n2: { neighbors: [answeredBy('n1', 'n3')] } }),
    `${DUPLICATE}: n3 (02:00:00:00:00:03) answers for 192.0.2.10, which n1 announces`,
    ON_N3,
  ],
  [
    'a host and a node answer',
    () => about({ ...alsoFrom('aa', 'bb'), n3: { interfaces: [ETH0, { ...ETH0, name: 'eth1', mac: 'bb' }] } }),
    /: a host outside the cluster \(aa\) and n3 \(\S+\) answer for /,
    ON_N3,
  ],
  [
    'it is the broadcast address',
    () => about(everywhere({ reserved: 'broadcast' })),
    /^fail reserved: 192.0.2.10 is the broadcast address of the nodes' subnet/,
    AVOID,
  ],
  [
    'it is the first address',
    () => about(everywhere({ reserved: 'network' })),
    /^warn reserved: 192.0.2.10 is the first address of the nodes' subnet/,
    AVOID,
  ],
  [
    'routers answer for their anycast address',
    () => about(everywhere({ reserved: 'anycast', answers: [{ mac: 'aa' }] })),
    /^fail reserved: \S+ is the routers' anycast address of the nodes' subnet/,
    /^next: take it out of [^,]*: the Service then gets another/,
  ],
  [
    'it is in no subnet',
    () => about(everywhere({ onLink: false })),
    /^unknown on-link: 192.0.2.10 is not in a subnet of the nodes/,
    /^next: use addresses of the nodes' subnet/,
    ANSWERED,
  ],
  [
    'it is in the subnet of some nodes',
    () => about({ n2: { neighbors: [{ ...answeredBy('n1'), onLink: false }] } }),
    ANSWERED,
  ],
  [
    'the owner has no carrier',
    () => about(byNode(() => ({ interfaces: [{ ...ETH0, carrier: false }] }))),
    'fail interface @n1: interface eth0 of n1, which announces the address, has no carrier',
    /^next: repair the link/,
    ANSWERED,
  ],
  [
    'the owner is wireless',
    () => about({ n1: { interfaces: [{ ...ETH0, dropsBroadcasts: true }] } }),
    /^warn interface @n1: interface eth0 of n1 is wireless/,
    'next: ip link set eth0 promisc on',
    ANSWERED,
  ],
  ['the MTU is the same', () => about(byNode(() => withMtu(1500))), ANSWERED],
  [
    'the MTU differs',
    () => about({ n1: withMtu(9000), n2: withMtu(1500), n3: withMtu(1500) }),
    'warn mtu: interfaces of one network differ in their MTU: 9000 on eth0 of n1; 1500 on eth0 of n2, eth0 of n3',
    'next: give them the same MTU',
    ANSWERED,
  ],
])
