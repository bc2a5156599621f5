import assert from 'node:assert/strict'
import { test } from 'node:test'
import { aSituation, type Sketch } from '../../testing/inspect/maintenance.ts'
import { pod } from '../../testing/kubernetes/cluster-objects.ts'
import { areSpeakersSplit, whyMembersUnknown } from './members.ts'

const NODES = ['n1', 'n2', 'n3']

function factsOf(sketch: Partial<Sketch>, pending?: string) {
  const objects = NODES.map(nodeName =>
    pod('speaker', `speaker-${nodeName}`, { phase: nodeName === pending ? 'Pending' : 'Running' }, { nodeName }),
  )
  return aSituation({ services: [], objects, ...sketch }).facts
}

test('the speakers are split if one misses another whose Pod is ready', () => {
  const withoutN3 = { members: ['n1', 'n2'] }
  assert.equal(areSpeakersSplit(factsOf({})), false)
  assert.equal(areSpeakersSplit(factsOf({ view: withoutN3 })), true)
  assert.equal(areSpeakersSplit(factsOf({ view: withoutN3 }, 'n3')), false)
})

test('speakers without memberlist, and those that decide nothing yet, are not split', () => {
  assert.equal(areSpeakersSplit(factsOf({ view: { members: undefined } })), false)
  assert.equal(areSpeakersSplit(factsOf({ view: { members: [], waiting: 'no configuration' } })), false)
})

test('the members are not known if no speaker answers', () => {
  const silent = NODES.map(node => ({ node, error: 'forbidden' }))
  assert.equal(whyMembersUnknown(factsOf({ silent })), 'forbidden')
  assert.equal(whyMembersUnknown(factsOf({ silent: silent.slice(1) })), undefined)
})
