import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aClusterState, aNode, anAdvertisement, aService, NODES } from '../../testing/speaker/cluster-state.ts'
import { aReport } from '../../testing/speaker/reports.ts'
import { Winners } from '../election/index.ts'
import {
  DRAIN_LABEL,
  LAST_IPS_ANNOTATION,
  OWNER_ANNOTATION,
  PREFERRED_NODE_ANNOTATION,
  type Service,
} from '../kubernetes/service.ts'
import { type Admitted, admit, type ClusterState, explainLayer2, Layer2Planner } from './index.ts'

const PLAIN = aClusterState({})
const [FIRST, SECOND, LAST] = explainLayer2(PLAIN.service, PLAIN).order as [string, string, string]

/** Checks that speakers, `explain` and `plan` agree. */
function elect(annotations: Record<string, string>, change: Partial<ClusterState> = {}, records?: Service['records']) {
  const state = { ...aClusterState({ service: { ...aService({ annotations }), records } }), ...change }
  const admitted = admit(state.service, state.config) as Admitted
  const planner = new Layer2Planner(state)
  const [owner] = planner.orderOf(admitted)
  assert.deepEqual(
    NODES.filter(node => planner.decide(admitted, node).announces),
    [owner],
  )
  assert.equal(planner.ownerOf(admitted, new Winners(state.hash))?.node, owner)
  return { owner, decide: (node: string) => planner.decide(admitted, node) }
}

for (const balanced of [false, true])
  test(`the recorded owner keeps the address, and every node says why; balanced: ${balanced}`, () => {
    for (const recorded of NODES) {
      const { owner, decide } = elect({ [OWNER_ANNOTATION]: recorded }, { options: { ...PLAIN.options, balanced } })
      assert.equal(owner, recorded)
      for (const node of NODES) assert.match(decide(node).reasons().at(-1)!.message, /keeps .*--no-fail-back/)
    }
  })

test('the first node of the election prepares to take over from the recorded owner', () => {
  assert.equal(elect({ [OWNER_ANNOTATION]: LAST }).decide(FIRST).standbyFor?.owner, LAST)
})

const preferFirst = anAdvertisement({ preferredNodes: new Map([[FIRST, 1]]) })
const LOSSES: Record<string, Partial<ClusterState>> = {
  'its speaker is gone': { members: new Set([FIRST, SECOND]) },
  'it is drained': { nodes: new Map([...PLAIN.nodes, [LAST, aNode(LAST, { labels: { [DRAIN_LABEL]: '' } })]]) },
  'an advertisement prefers another node': { config: { ...PLAIN.config, l2Advertisements: [preferFirst] } },
  "upstream's speaker runs": { reports: new Map([[LAST, aReport()]]) },
}
for (const [name, change] of Object.entries(LOSSES))
  test(`the recorded owner loses the address if ${name}`, () => {
    assert.equal(elect({ [OWNER_ANNOTATION]: LAST }, change).owner, FIRST)
  })

test('the preferred node of the Service comes before the recorded owner', () => {
  assert.equal(elect({ [OWNER_ANNOTATION]: LAST, [PREFERRED_NODE_ANNOTATION]: SECOND }).owner, SECOND)
})

const IN_STATUS: Service['records'] = {
  lastIps: { value: 'current', copy: 'Annotated' },
  layer2Owner: { value: LAST, copy: 'Annotated' },
}

const COPIES: [name: string, annotations: Record<string, string>, owner: string][] = [
  ['all annotations were removed', {}, LAST],
  ['the copy is outdated', { [OWNER_ANNOTATION]: SECOND }, LAST],
  ['an old manifest has replaced the Service', { [LAST_IPS_ANNOTATION]: 'outdated' }, LAST],
  ["only the owner's annotation was removed", { [LAST_IPS_ANNOTATION]: 'current' }, FIRST],
]
for (const [name, annotations, owner] of COPIES)
  test(`the owner, when ${name}`, () => {
    assert.equal(elect(annotations, {}, IN_STATUS).owner, owner)
  })
