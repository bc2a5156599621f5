import assert from 'node:assert/strict'
import { test } from 'node:test'
import {
  aClusterState,
  anAdvertisement,
  anEndpoint,
  aService,
  NODES,
  type Scenario,
} from '../../testing/speaker/cluster-state.ts'
import { aReport } from '../../testing/speaker/reports.ts'
import { type Admitted, admit, changesBetween, Layer2Planner, type NodeReport } from './index.ts'

const OUTDATED = { outdated: true }
const NO_NDP = { withoutNdp: ['*', 'eth0'] }
const ON_LINK = { subnets: ['2001:db8::/64'] }
const IPV6 = { service: aService({ ips: ['2001:db8::1'] }) }
const naming = (...names: string[]) => ({ ...IPV6, ads: [anAdvertisement({ interfaces: new Set(names) })] })

/** `reported` is in the order of the nodes. The only Pod is on node-a. */
function stateOf(reported: Partial<NodeReport>[], scenario: Scenario = {}) {
  const endpoints = [anEndpoint('node-a'), anEndpoint('node-a', true, 'fd00::1')]
  return {
    ...aClusterState({ endpoints, ...scenario }),
    reports: new Map(NODES.map((node, i) => [node, aReport(reported[i])])),
    interfaces: new Map(NODES.map(node => [node, new Set(['eth0', 'eth1'])])),
  }
}

const CASES: [name: string, candidates: string, reported: Partial<NodeReport>[], scenario?: Scenario][] = [
  ['a node is outdated', 'bc', [OUTDATED]],
  ['it is outdated, and the only candidate', 'a', [OUTDATED], { service: aService({ localTrafficPolicy: true }) }],
  [
    'it is outdated, and the others do not forward',
    'a',
    [OUTDATED, { forwarding: 'failed' }, { forwarding: 'failed' }],
  ],
  ['a node lacks NDP', 'bc', [NO_NDP], IPV6],
  ['it lacks NDP, and the address is IPv4', 'abc', [NO_NDP]],
  ['it lacks NDP only on another network', 'abc', [{ ...NO_NDP, ...ON_LINK }, ON_LINK, ON_LINK], IPV6],
  ['it lacks NDP on the only named interface that it has', 'bc', [NO_NDP], naming('eth0', 'eth9')],
  ['it lacks NDP on one of two named interfaces', 'abc', [NO_NDP], naming('eth0', 'eth1')],
]
for (const [name, expected, reported, scenario] of CASES)
  test(`${name}: the candidates are ${expected}`, () => {
    const state = stateOf(reported, scenario)
    const order = new Layer2Planner(state).orderOf(admit(state.service, state.config) as Admitted)
    assert.equal(order.toSorted().join('').replaceAll('node-', ''), expected)
  })

test('an outdated node decides again when the API server is back', () => {
  const state = stateOf([OUTDATED])
  assert.equal(changesBetween({ ...state, nodeWithoutApi: 'node-a' }, state, 'node-a'), 'all')
})
