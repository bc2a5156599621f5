import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type PodResource, pods } from '../../../api/kubernetes/index.ts'
import { minorityOf } from '../../../core/announcement/index.ts'
import { FakeKube } from '../../../testing/kubernetes/fake-kube.ts'
import { Majority, seenOf } from './majority.ts'
import type { MemberStatus } from './member-status.ts'

const CASES: [expected: string, seen: string, verdict: ReturnType<typeof minorityOf>][] = [
  ['', 'a', undefined], // no Pods are known
  ['a', 'a', undefined],
  ['abc', 'abc', undefined],
  ['abc', 'ab', undefined],
  ['abc', 'b', { seen: 1, expected: 3 }],
  ['abc', 'a', { seen: 1, expected: 3 }],
  ['ab', 'a', undefined], // the half with the lowest node name
  ['ab', 'b', { seen: 1, expected: 2 }],
  ['abcd', 'cad', undefined],
  ['abcd', 'da', undefined],
  ['abcd', 'bc', { seen: 2, expected: 4 }],
  ['abcd', 'a', { seen: 1, expected: 4 }],
  ['abcde', 'cde', undefined],
  ['abcde', 'ab', { seen: 2, expected: 5 }],
  ['ab', 'bcde', undefined], // a speaker whose Pod is not known yet counts as seen and as expected
  ['abc', 'cd', { seen: 2, expected: 4 }],
]
for (const [expected, seen, verdict] of CASES)
  test(`${seen} of ${expected || 'no known nodes'}: ${verdict ? 'a minority' : 'continues'}`, () => {
    assert.deepEqual(minorityOf(expected, new Set(seen)), verdict)
  })

test('in each partition into two sides exactly one continues', () => {
  for (let size = 1; size <= 6; size++) {
    const all = [...'abcdef'.slice(0, size)]
    for (let cut = 0; cut < 2 ** size; cut++) {
      const sides = [true, false].map(side => new Set(all.filter((_, n) => ((cut >> n) & 1) === Number(side))))
      const going = sides.filter(side => side.size > 0 && minorityOf(all, side) === undefined)
      assert.equal(going.length, 1, `${[...sides[0]!]} | ${[...sides[1]!]}`)
    }
  }
})

test('nodes count as seen if they are reached', () => {
  const all: MemberStatus[] = ['listed', 'joining', 'leaving', 'silent', 'unconfirmed', 'contradicted']
  const seen = seenOf(new Map(all.map(status => [`is-${status}`, status])))
  assert.deepEqual([...seen].sort(), ['is-contradicted', 'is-joining', 'is-listed'])
})

const pod = (name: string, nodeName?: string, phase?: string): PodResource => ({
  metadata: { name, namespace: 'm' },
  ...(nodeName === undefined ? {} : { spec: { nodeName } }),
  ...(phase === undefined ? {} : { status: { phase } }),
})

test('the nodes of running speaker Pods are expected', () => {
  const kube = new FakeKube()
  const majority = new Majority(kube.informer(pods))
  const alone = new Map<string, MemberStatus>([['c', 'listed']])
  assert.equal(majority.minority(alone), undefined)
  kube.put(pods, pod('one', 'a', 'Running'))
  kube.put(pods, pod('new-one', 'a', 'Pending'))
  kube.put(pods, pod('two', 'b', 'Failed'))
  kube.put(pods, pod('three', 'd', 'Succeeded'))
  kube.put(pods, pod('unscheduled'))
  kube.put(pods, pod('own', 'c', 'Running'))
  assert.deepEqual(majority.minority(alone), { seen: 1, expected: 2 })
  let notifications = 0
  const unsubscribe = majority.subscribe(() => notifications++)
  const before = notifications
  kube.remove(pods, { namespace: 'm', name: 'one' })
  kube.remove(pods, { namespace: 'm', name: 'new-one' })
  assert.deepEqual([majority.minority(alone), notifications - before], [undefined, 2])
  unsubscribe()
})

test('a node has no vote before its first speaker runs, and keeps it while its Pod is replaced', () => {
  const kube = new FakeKube()
  const majority = new Majority(kube.informer(pods))
  const expectedWith = (phase: string) => {
    kube.put(pods, pod('one', 'a', phase))
    return majority.minority(new Map([['c', 'listed']]))?.expected
  }
  assert.deepEqual(['Pending', 'Running', 'Pending'].map(expectedWith), [undefined, 2, 2])
})
