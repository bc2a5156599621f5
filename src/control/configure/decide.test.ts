/** The rule, with a plain model of losses. src/apps/configure/rule.test.ts has the real one. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { node, object, peer, pool } from '../../testing/kubernetes/cluster-objects.ts'
import { withEntryLabel } from './change.ts'
import { beforeInstalling, type Decision, decide, type Request, warningsOf } from './decide.ts'
import { formatEdit } from './edits.ts'
import { type Loss, LossRefused } from './loss.ts'
import { InvalidValues } from './problems.ts'

const poolOf = (name: string, ...hosts: number[]) =>
  pool(
    name,
    hosts.map(host => `192.0.2.${host}/32`),
  )
const own = (...objects: KubeObject[]) => objects.map(withEntryLabel)

interface Scene extends Partial<Request> {
  readonly stored: readonly KubeObject[]
  readonly wanted: readonly KubeObject[]
  /** The Service `sN` has the address 192.0.2.N, and loses it if no pool has it. */
  readonly hosts: readonly number[]
}

/** No entry has changed, as in a rollback, unless the scene has `former`. */
function requestFor({ hosts, ...scene }: Scene): Request {
  const findLosses = (configuration: readonly KubeObject[]) =>
    hosts
      .filter(host => !JSON.stringify(configuration).includes(`192.0.2.${host}/32`))
      .map((host): Loss => ({ service: `s${host}`, address: `192.0.2.${host}`, what: 'address' }))
  return { former: scene.wanted, nodes: [node('n1')], services: [], parse: {}, consent: '', findLosses, ...scene }
}

const decisionOn = (scene: Scene) => decide(requestFor(scene))
const namesOf = ({ edits }: Pick<Decision, 'edits'>) => edits.map(({ name }) => name.split(' ')[1]).sort()
const codesIn = (text: string) => text.match(/change-\w+/g) ?? []
const offeredCodes = (scene: Scene) => codesIn(warningsOf(decisionOn(scene)).join())

function refusalOf(decision: () => Decision): string {
  try {
    decision()
  } catch (error) {
    assert.ok(error instanceof LossRefused)
    return error.message
  }
  assert.fail('no refusal')
}

const REGRET: Scene = { stored: own(poolOf('a', 2)), wanted: [poolOf('a', 1)], hosts: [2] }
const TWO_REGRETS: Scene = {
  stored: own(poolOf('a', 2), poolOf('b', 4)),
  wanted: [poolOf('a', 1), poolOf('b', 3)],
  hosts: [2, 4],
}

test('a skipped edit offers a consent that makes it', () => {
  assert.partialDeepStrictEqual(decisionOn(REGRET), { offers: [{ losses: [{ service: 's2' }] }] })
  assert.deepEqual(decisionOn(REGRET).steps, [])
  const [consent, ...others] = offeredCodes(REGRET)
  assert.deepEqual(others, [])
  const decision = decisionOn({ ...REGRET, consent })
  assert.deepEqual(decision.edits.map(formatEdit), ['change IPAddressPool a from 192.0.2.2/32 to 192.0.2.1/32'])
  assert.deepEqual(warningsOf(decision), ['Service s2 would lose its address 192.0.2.2, and acceptLoss permits that.'])
})

test('several skipped edits have one consent together, and one each', () => {
  const made = offeredCodes(TWO_REGRETS).map(consent => namesOf(decisionOn({ ...TWO_REGRETS, consent })))
  assert.deepEqual(made, [['a', 'b'], ['a'], ['b']])
})

test('after a consent to one edit, the consent that is offered for the other works in the next run', () => {
  const [consent] = offeredCodes({ ...TWO_REGRETS, consent: offeredCodes(TWO_REGRETS)[1] })
  const next = { ...TWO_REGRETS, stored: own(poolOf('a', 1), poolOf('b', 4)), hosts: [1, 4], consent }
  assert.deepEqual(namesOf(decisionOn(next)), ['b'])
})

test('an edit that is valid only with another has no consent of its own', () => {
  const scene = { stored: own(poolOf('new', 1, 2)), wanted: [poolOf('old', 1)], hosts: [2] }
  assert.deepEqual(decisionOn(scene).offers.map(namesOf), [['new', 'old'], ['new']])
  // Once the pool is deleted, its successor does no further harm.
  assert.deepEqual(namesOf(decisionOn({ ...scene, consent: offeredCodes(scene)[1] })), ['new', 'old'])
})

test('an invalid edit is skipped with its reason, and keeps no other from being made or offered', () => {
  const decision = decisionOn({
    stored: [...own(poolOf('a', 2), poolOf('before', 5)), poolOf('taken', 7)],
    wanted: [poolOf('a', 1), poolOf('after', 5), poolOf('taken', 8)],
    hosts: [2],
  })
  assert.deepEqual(namesOf(decision), ['after', 'before'])
  assert.deepEqual(decision.offers.map(namesOf), [['a']])
  const [warning] = warningsOf(decision)
  assert.match(warning!, /^IPAddressPool taken is left as it is.* to 192.0.2.8\/32, but .*\n.*exists already/)
})

test('edits that are harmless only together are made beside an invalid one', () => {
  const scene = {
    stored: [...own(poolOf('before', 5)), poolOf('taken', 7)],
    wanted: [poolOf('after', 5), poolOf('taken', 8)],
    hosts: [5],
  }
  assert.deepEqual(namesOf(decisionOn(scene)), ['after', 'before'])
})

test('changed entries are made together or not at all', () => {
  const scene = { ...TWO_REGRETS, former: TWO_REGRETS.stored, hosts: [2] }
  const refusal = refusalOf(() => decisionOn(scene))
  assert.match(refusal, /^Service s2 .*- change IPAddressPool a .*- change IPAddressPool b /s)
  assert.deepEqual(namesOf(decisionOn({ ...scene, consent: codesIn(refusal)[0] })), ['a', 'b'])
})

/** The entry `b` has changed, and the entry `a` has not. */
const MIXED: Scene = { ...TWO_REGRETS, former: [poolOf('a', 1), poolOf('b', 4)] }

test('a changed entry is made if it does no harm, and otherwise needs a consent that covers no skipped edit', () => {
  assert.deepEqual(namesOf(decisionOn({ ...MIXED, hosts: [2] })), ['b'])
  for (const typed of [undefined, 'IPAddressPool b']) {
    const [consent] = codesIn(refusalOf(() => decisionOn({ ...MIXED, typed })))
    assert.deepEqual(namesOf(decisionOn({ ...MIXED, consent })), ['b'])
  }
})

test('two changed entries that are harmless only together are made beside a skipped edit', () => {
  const stored = own(poolOf('a', 2), poolOf('before', 5))
  const former = [poolOf('a', 1), poolOf('before', 5)]
  const decision = decisionOn({ stored, former, wanted: [poolOf('a', 1), poolOf('after', 5)], hosts: [2, 5] })
  assert.deepEqual(namesOf(decision), ['after', 'before'])
})

for (const [what, scene, made] of [
  ['alone', REGRET, ['a']],
  ['beside another skipped edit', TWO_REGRETS, ['a']],
  ['that needs another edit', { stored: own(poolOf('b', 1, 2)), wanted: [poolOf('a', 1)], hosts: [2] }, ['a', 'b']],
  ['beside a changed entry', MIXED, ['a', 'b']],
  [
    'beside a changed entry and another skipped edit',
    { ...MIXED, stored: [...MIXED.stored, ...own(poolOf('c', 6))], former: MIXED.former, hosts: [2, 4, 6] },
    ['a', 'b'],
  ],
] as const)
  test(`a typed entry ${what} is refused, with a consent that the Job accepts too`, () => {
    const typed = 'IPAddressPool a'
    const [consent] = codesIn(refusalOf(() => decisionOn({ ...scene, typed })))
    assert.deepEqual(namesOf(decisionOn({ ...scene, consent, typed })), made)
    assert.deepEqual(namesOf(decisionOn({ ...scene, consent })), made)
  })

test('a typed entry is refused in spite of a consent to another edit', () => {
  const consent = offeredCodes(TWO_REGRETS)[2]
  assert.throws(() => decisionOn({ ...TWO_REGRETS, consent, typed: 'IPAddressPool a' }), LossRefused)
})

test('nobody is asked to consent to an invalid entry', () => {
  const scene = { ...TWO_REGRETS, wanted: [pool('a', ['wrong']), poolOf('b', 3)] }
  assert.throws(() => decisionOn({ ...scene, typed: 'IPAddressPool a' }), InvalidValues)
  const changed = { ...scene, former: [poolOf('a', 2), poolOf('b', 3)] }
  assert.throws(() => decisionOn(changed), InvalidValues)
  const [consent] = offeredCodes(scene)
  assert.throws(() => decisionOn({ ...changed, consent }), InvalidValues)
})

test('an error of the program does not count as an invalid entry', () => {
  let reads = 0
  const parse = {
    get mode() {
      return reads++ === 0 ? assert.fail('a defect') : undefined
    },
  }
  assert.throws(() => decisionOn({ ...REGRET, parse }), /a defect/)
})

test('one edit can make way for another that comes before it', () => {
  const profile = object('metallb.io/v1beta1', 'BFDProfile', { name: 'fast' }, { spec: {} })
  const router = peer('router', { myASN: 64512, peerASN: 64513, peerAddress: '198.51.100.1', bfdProfile: 'fast' })
  const decision = decisionOn({ ...REGRET, stored: [...REGRET.stored, ...own(profile, router)] })
  assert.deepEqual(namesOf(decision), ['fast', 'router'])
})

test('a loss that happens anyway, or was accepted in an earlier attempt, keeps no edit from being made', () => {
  assert.deepEqual(namesOf(decisionOn({ ...REGRET, hosts: [9] })), ['a'])
  const accepted = decisionOn(REGRET).offers[0]!.losses
  assert.partialDeepStrictEqual(decisionOn({ ...REGRET, accepted }), { accepted, edits: [{}] })
})

test('before an installation, a loss without an edit needs a consent too', () => {
  const previewOf = (scene: Scene) => beforeInstalling(requestFor(scene), decisionOn(scene))
  const scene = { ...REGRET, hosts: [9] }
  const refusal = refusalOf(() => previewOf(scene))
  assert.match(refusal, /^Service s9 .*\nIf you do not want that, correct the pools first/)
  assert.partialDeepStrictEqual(previewOf({ ...scene, consent: codesIn(refusal)[0] }).accepted, [{ service: 's9' }])
  assert.deepEqual(previewOf({ ...REGRET, hosts: [] }).accepted, [])
  assert.equal(previewOf({ ...REGRET, consent: offeredCodes(REGRET)[0] }).accepted.length, 1)
})
