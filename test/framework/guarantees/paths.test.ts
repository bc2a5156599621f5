import assert from 'node:assert/strict'
import { test } from 'node:test'
import { NODES } from '../faults/scenario.ts'
import { check } from './index.ts'
import {
  address,
  announced,
  at,
  during,
  endpoints,
  first,
  guarantee,
  historyOf,
  second,
  third,
} from './test-histories.ts'

const simulated = { addresses: 1 }

/** Each next hop spreads connections over the Pods. The paths through or to the broken node fail. */
function paths(seconds: number, hops: readonly string[], pods: readonly string[], broken?: string) {
  const all = hops.flatMap(via => pods.map(pod => ({ via, pod, works: via !== broken && pod !== broken })))
  return at(seconds, { kind: 'paths', address, paths: all })
}

guarantee('no-dead-route', (breaks, holds) => {
  const bgp = { protocol: 'bgp', simulated } as const
  const dies = [...during(20, 60, 'reboot', [first]), paths(20, NODES, NODES, first)]
  const without = (seconds: number) => paths(seconds, [second, third], NODES, first)
  holds('the route of a dead node ends with the hold time', [dies, without(26.5)], bgp)
  breaks('it stays longer', [dies, without(28)], bgp)
  holds('the node had lost its address before', [during(12, 13, 'address-lost', [first]), dies, without(26.5)], bgp)
  const thaws = [...during(20, 25, 'speaker-frozen', [first]), paths(24, NODES, NODES, first)]
  const hearsNothing = during(24, 60, 'one-way-loss', ['router'], [first])
  holds('a speaker that hears nothing thaws, and the hold time begins again', [thaws, hearsNothing, without(31.5)], bgp)
  breaks('its route stays beyond that', [thaws, hearsNothing, without(33)], bgp)
  const isNotHeard = during(24, 60, 'one-way-loss', [first], ['router'])
  breaks('the router cannot hear the speaker that thaws', [thaws, isNotHeard, without(31.5)], bgp)
  const returns = [
    ...dies,
    without(26),
    announced(26, second, third),
    announced(61, ...NODES),
    paths(61, NODES, NODES, first),
    paths(63, NODES, NODES),
  ]
  breaks('the node sends it again before it has rules', returns, bgp)
  holds('kube-proxy has no health port', returns, { ...bgp, hasHealthPort: false })

  const shared = { ...bgp, policy: 'Local', sharer: { name: 'mail', isOlder: false } } as const
  const standsIn = [
    endpoints(0, first),
    at(0, { kind: 'endpoints', service: 'mail', nodes: [first, second] }),
    ...during(20, 40, 'partition', [first], ['router']),
    announced(26, second),
    paths(26, [second], [second], second),
  ]
  const leaves = (seconds: number) => [announced(seconds, first), paths(seconds, [first], [first])]
  holds('the route of a sharer stays until the common node has a session', [standsIn, leaves(43)], shared)
  breaks('it stays beyond the hold time', [standsIn, leaves(48)], shared)
  breaks('it stays beside the route of that node', [standsIn, announced(41, first, second), leaves(43)], shared)
})

guarantee('endpoints-removed', (breaks, holds) => {
  const enabled = { fastEndpointRemoval: true, simulated }
  const used = (until: number) => [paths(30, [first], NODES, third), paths(until, [first], [first, second])]
  const dies = during(30, 60, 'reboot', [third])
  holds('the Pod of a dead node is used for 1 s', [dies, used(31)], enabled)
  breaks('it is used for 3 s', [dies, used(33)], enabled)
  holds('the option is off', [dies, used(60)], { simulated })
  holds('the API server was on that node', [dies, used(60)], { ...enabled, apiNode: third })
  holds('another speaker is frozen', [dies, during(29, 60, 'speaker-frozen', [second]), used(60)], enabled)
  const cutOff = during(25, 31, 'partition', [third], [first, second])
  holds('it was cut off before it died', [cutOff, dies, used(60)], enabled)
  const hangs = during(30, 60, 'node-hangs', [third])
  holds('the Pod of a hung node is used for 5 s', [hangs, used(35)], enabled)
  breaks('it is used for 7 s', [hangs, used(37)], enabled)
})

guarantee('served', (breaks, holds) => {
  const stays = (until: number) => [
    ...during(30, 60, 'node-hangs', [first]),
    announced(30.4, second),
    paths(30, [first], NODES),
    paths(until, [second], NODES, first),
  ]
  holds('the client leaves a hung node after 4 s', stays(34), { simulated })
  breaks('it stays for 6 s, although that node still forwards', stays(36), { simulated })
  breaks('the detection time does not add to that', stays(36), { simulated, detectionSeconds: 4 })
  holds('unless it is longer', stays(36), { simulated, detectionSeconds: 6 })
  const woken = [stays(34), announced(60.2, first)]
  holds('it stays with the node that took over after the hung one has woken', woken, { simulated })
  breaks('it still stays when that node hangs', [...woken, during(90, 110, 'node-hangs', [second])], { simulated })
  const formerOwner = [paths(1, [first], NODES), announced(30, second)]
  breaks('the client stays with a node that has given the address up', formerOwner, { simulated })
  holds('the speaker of that node is frozen', [during(29, 121, 'speaker-frozen', [first]), ...formerOwner], {
    simulated,
  })
})

guarantee('undisturbed', breaks => {
  breaks('one path fails', [paths(40, [first], NODES, third), paths(41, [first], NODES)], { simulated })
})

test('a guarantee is not reported for a history that cannot break it', () => {
  const reported = (setting = {}) => check(historyOf([], setting)).coverage.map(({ guarantee }) => guarantee)
  const [real, inSimulation] = [reported(), reported({ simulated })]
  assert.deepEqual(
    real.filter(name => !inSimulation.includes(name)),
    ['stable-address'],
  )
  assert.deepEqual(
    inSimulation.filter(name => !real.includes(name)),
    ['no-dead-route', 'endpoints-removed', 'short-outage', 'always-answered', 'connections-kept'],
  )
})
