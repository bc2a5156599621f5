import assert from 'node:assert/strict'
import { beforeEach, describe, test } from 'node:test'
import { ARP, type Dialect, NDP, TakeoverSegment } from '../../testing/speaker/takeover-segment.ts'

/** `earlyMs`: when the first takeover request comes that is not early. */
function takesOver<K>(dialect: Dialect<K>, earlyMs: number): void {
  let segment: TakeoverSegment<K>
  beforeEach(() => {
    segment = new TakeoverSegment(dialect)
  })

  function everyoneOnce(): void {
    assert.deepEqual(
      segment.answered,
      Array.from({ length: segment.asked }, (_, client) => client),
    )
  }

  test('at a planned stop the old speaker, then the new one answers each request once, with nothing gratuitous', () => {
    segment.stream(20)
    segment.old.responder.takeovers.releaseAll()
    segment.stream(20)
    assert.equal(segment.by('new'), 0)
    segment.takeOver()
    segment.stream(40 + earlyMs)
    segment.oldSpeaks = false
    segment.stream(40)
    everyoneOnce()
    assert.ok(segment.by('old') >= 40 && segment.by('new') >= 75, `${segment.by('old')} and ${segment.by('new')}`)
    assert.equal(segment.old.responder.takeovers.hasReleasedAll, true)
    assert.equal(segment.gratuitous, 0)
  })

  test('while the former owner keeps the address, the new one waits', () => {
    segment.takeOver()
    segment.stream(100)
    assert.deepEqual([segment.by('old'), segment.by('new')], [100, 0])
    assert.equal(segment.conflicts, 0)
    segment.old.responder.takeovers.releaseAll()
    segment.stream(100)
    everyoneOnce()
    assert.ok(segment.by('new') >= 15)
  })

  test('the death of the former owner is noticed within 0.14 s, and requests since then are answered', () => {
    segment.takeOver()
    segment.stream(30 + earlyMs)
    segment.oldSpeaks = false
    segment.stream(150)
    assert.ok(segment.by('new') >= 145, `${segment.by('new')}`)
    assert.equal(segment.asked - new Set(segment.answered).size, 0)
  })

  test('a lost release is repeated, and each request is still answered once', () => {
    segment.old.responder.takeovers.releaseAll()
    let lost = 3
    segment.drops = ({ isRelease = false }) => isRelease && lost-- > 0
    segment.takeOver()
    segment.stream(120 + earlyMs)
    assert.ok(lost <= 0)
    everyoneOnce()
  })

  test('while takeover requests are lost, the former owner goes on answering', () => {
    segment.old.responder.takeovers.releaseAll()
    let lost = 3
    segment.drops = ({ isRequest = false }) => isRequest && lost-- > 0
    segment.takeOver()
    segment.stream(120 + earlyMs)
    assert.ok(lost <= 0)
    everyoneOnce()
  })

  test('a former owner that keeps the address is waited for no longer than a second', () => {
    segment.takeOver()
    segment.run(1100)
    segment.stream(10)
    assert.equal(segment.by('new'), 10)
  })

  test('a node that is not on the segment is waited for 0.1 s', () => {
    segment.oldSpeaks = false
    segment.oldForwards = false
    segment.takeOver()
    segment.stream(120)
    everyoneOnce()
    assert.equal(segment.by('new'), 120)
  })

  test('when the former node is known to be gone, kept requests are answered at once', () => {
    segment.oldSpeaks = false
    segment.takeOver()
    segment.stream(10)
    assert.equal(segment.by('new'), 0)
    segment.new.responder.change([[segment.key, { interfaces: 'all', slot: 0 }]], [], segment.now)
    segment.run(1)
    everyoneOnce()
    assert.ok(segment.gratuitous >= 1)
  })

  test('there are no takeover requests after the release', () => {
    segment.old.responder.takeovers.releaseAll()
    segment.takeOver()
    segment.run(100)
    const { requests } = segment
    segment.run(1000)
    assert.deepEqual([requests, segment.requests], [earlyMs > 0 ? 3 : 1, requests])
  })

  test('takeovers on an interface end when it is removed', () => {
    segment.takeOver()
    segment.run(10)
    assert.ok(segment.new.responder.nextAt()! <= segment.now + 50)
    segment.new.responder.setInterfaces([], segment.now)
    assert.equal(segment.new.responder.nextAt(), undefined)
    const { requests } = segment
    segment.run(1000)
    assert.equal(segment.requests, requests)
  })

  /** The old speaker runs on, and another node is elected. */
  const giveUp = () => segment.old.responder.handOver(segment.key, segment.now)
  const announce = () => segment.new.responder.change([[segment.key, { interfaces: 'all', slot: 0 }]], [], segment.now)

  test('a former owner answers until it hears the gratuitous packets of the new one', () => {
    giveUp()
    segment.stream(100)
    announce()
    segment.run(1)
    segment.stream(100)
    everyoneOnce()
    assert.deepEqual([segment.by('old'), segment.by('new'), segment.conflicts], [100, 100, 0])
  })

  test('a former owner asks for a new one that has finished announcing, and once more if that query is lost', () => {
    announce()
    segment.run(6000)
    let lost = 1
    segment.drops = ({ isRequest = false }) => isRequest && lost-- > 0
    giveUp()
    segment.run(100)
    segment.stream(1)
    segment.run(500)
    segment.stream(10)
    assert.deepEqual([segment.by('old'), segment.by('new'), segment.requests], [1, 11, 1])
  })

  test('two former owners do not take each other for the new one', () => {
    announce()
    segment.run(6000)
    giveUp()
    segment.new.responder.handOver(segment.key, segment.now)
    segment.run(1000)
    segment.stream(1)
    assert.deepEqual(segment.answers, ['0 old', '0 new'])
  })

  test('`reannounce` sends gratuitous packets although they are suppressed', () => {
    segment.old.responder.takeovers.releaseAll()
    segment.takeOver()
    segment.run(200)
    assert.equal(segment.gratuitous, 0)
    segment.new.responder.reannounce(segment.key, segment.now)
    segment.run(1000)
    assert.ok(segment.gratuitous >= 3, String(segment.gratuitous))
  })

  test('a former owner repeats a lost release', () => {
    let lost = 3
    segment.drops = ({ isRelease = false }) => isRelease && lost-- > 0
    giveUp()
    segment.takeOver()
    segment.stream(180)
    assert.ok(lost <= 0)
    everyoneOnce()
  })

  test('an address that no node has won is given up at once', () => {
    segment.old.responder.change([], [segment.key], segment.now)
    segment.stream(1)
    assert.deepEqual(segment.answers, [])
  })

  test('a former owner that never hears the new one answers until the address is removed', () => {
    giveUp()
    segment.run(60_000)
    segment.stream(11)
    segment.old.responder.change([], [segment.key], segment.now)
    segment.stream(100)
    assert.deepEqual([segment.by('old'), segment.gratuitous, segment.old.responder.takeovers.isActive], [11, 0, false])
  })

  test('a node can get back an address that it gave up', () => {
    segment.takeOver()
    segment.run(30)
    giveUp()
    segment.run(100)
    segment.new.responder.close()
    segment.old.responder.change([[segment.key, { interfaces: 'all', slot: 0 }]], [], segment.now)
    segment.stream(300)
    assert.equal(segment.by('old'), 300)
    assert.ok(segment.gratuitous > 0)
  })
}

describe('takeover in ARP', () => takesOver(ARP, 0))
describe('takeover in NDP', () => takesOver(NDP, 60))
