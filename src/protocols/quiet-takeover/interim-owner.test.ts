import assert from 'node:assert/strict'
import { beforeEach, describe, test } from 'node:test'
import { type Mac, macBytes } from '../../core/ip/index.ts'
import { ARP, type Dialect, NDP, TakeoverSegment } from '../../testing/speaker/takeover-segment.ts'
import { GratuitousSuppression } from './gratuitous-suppression.ts'
import { RepeatedRequests } from './repeated-requests.ts'

function answersForPreviousOwner<K>(dialect: Dialect<K>): void {
  const [previous, own] = [dialect.old.mac, dialect.new.mac]
  let segment: TakeoverSegment<K>

  function takeOver(previousMacs: readonly Mac[]): void {
    segment = new TakeoverSegment(dialect)
    segment.oldSpeaks = false
    segment.takeOver(previousMacs)
    segment.run(200)
  }
  beforeEach(() => takeOver([previous]))

  /** The MACs that the interim owner names in replies and gratuitous packets. */
  function namedWithin(ms: number): Mac[] {
    const named: Mac[] = []
    segment.drops = ({ source, names, answers, isGratuitous }) => {
      if (source === own && (answers !== undefined || isGratuitous)) named.push(names!)
      return false
    }
    segment.run(ms)
    return [...new Set(named)]
  }

  function repliesTo(request = dialect.ask(1)): Mac[] {
    segment.new.responder.receive(1, request, request.length)
    return namedWithin(1)
  }

  test("replies name the previous owner, and a host that retries also gets the interim owner's MAC", () => {
    assert.deepEqual([repliesTo(), repliesTo()], [[previous], [previous]])
    segment.run(1000)
    assert.deepEqual([repliesTo(), repliesTo(dialect.ask(2))], [[previous, own], [previous]])
    segment.run(15_000)
    assert.deepEqual(repliesTo(), [previous])
  })

  test('a host that uses the interim owner stays with it', () => {
    const request = dialect.ask(1)
    request.set(macBytes(own))
    assert.deepEqual(repliesTo(request), [own])
  })

  test("a MAC that answers for the node, but is not its speaker's, is not named", () => {
    takeOver(['02:00:00:00:00:99' as Mac])
    assert.deepEqual(repliesTo(), [own])
  })

  test('the previous owner is still named while the address is handed over', () => {
    const { responder } = segment.new
    responder.takeovers.setPreviousOwners(new Map())
    responder.handOver(segment.key, segment.now)
    assert.deepEqual(repliesTo(), [previous])
  })

  const ENDS = {
    'the previous owner dies': () => {
      segment.oldForwards = false
    },
    'the table no longer names it': () => {
      segment.new.responder.takeovers.setPreviousOwners(new Map())
      segment.new.responder.change([[segment.key, { interfaces: 'all', slot: 0 }]], [], segment.now)
    },
  }
  for (const [name, end] of Object.entries(ENDS))
    test(`announcing again moves no client, and all move when ${name}`, () => {
      segment.new.responder.reannounce(segment.key, segment.now)
      assert.deepEqual(namedWithin(6000), [previous])
      end()
      assert.deepEqual(namedWithin(500), [own])
      segment.oldForwards = true // it has rebooted
      segment.run(6000)
      assert.deepEqual(repliesTo(), [own])
      assert.equal(segment.new.responder.takeovers.isChecking('old'), false)
    })
}

describe('an interim owner in ARP', () => answersForPreviousOwner(ARP))
describe('an interim owner in NDP', () => answersForPreviousOwner(NDP))

const ROW = { interfaces: 'all', slot: 0, previousOwners: ['old'] } as const

function checking(speakers: number, mayRequest = () => true): GratuitousSuppression<number> {
  const suppression = new GratuitousSuppression<number>({
    speakers: { hears: () => false, count: () => speakers },
    mayRequest,
  })
  suppression.setPreviousOwners(new Map([['old', [10]]]))
  suppression.suppresses(1, ROW, 0)
  return suppression
}

test('among 1,000 speakers, a node to which a client is sent is checked within a second', () => {
  const suppression = checking(1000)
  suppression.take(0)
  suppression.heard(1, 10, ARP.old.mac)
  assert.equal(suppression.nextAt(), 125_000)
  suppression.hasten(1, ROW)
  assert.equal(suppression.nextAt(), 1000)
})

test('a previous owner is asked although an earlier takeover has used up the frames of a second', () => {
  let nowMs = 0
  const suppression = checking(3, () => nowMs >= 1100)
  for (; nowMs < 1100; nowMs++) assert.deepEqual(suppression.take(nowMs), [])
  assert.deepEqual(suppression.take(nowMs), [{ kind: 'request', link: 1, target: 10 }])
})

test('in a flood of requests, new hosts count as retrying until there is room again', () => {
  const requests = new RepeatedRequests()
  for (let host = 0; host < 20_000; host++) requests.isRepeated(`${host}`, 0)
  assert.deepEqual([requests.isRepeated('a', 1), requests.isRepeated('a', 11_000)], [true, false])
})
