import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { services } from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import { isOlder } from '../../core/kubernetes/resource-version.ts'
import { waitFor } from '../../lab/wait.ts'
import type { Clock } from '../../ports/index.ts'
import { answer, type Handler, ScriptedApi, status } from '../../testing/kubernetes/scripted-api.ts'
import { FakeClock } from '../../testing/system/fake-clock.ts'
import { FakeLog } from '../../testing/system/fake-log.ts'
import { systemClock } from '../system/clock.ts'
import { systemRandom } from '../system/random.ts'
import { KubeClient } from './client.ts'
import { Connection } from './connection.ts'
import type { InformerOptions, ReflectorTiming } from './informer-options.ts'
import { Reflector } from './reflector.ts'

const type = services as ResourceType<KubeObject>

/** A reflector for a server with the objects `a` and `b`. Its delays are 5 ms. */
async function open(t: TestContext, timing: Partial<ReflectorTiming> = {}, clock: Clock = systemClock) {
  const api = await new ScriptedApi().start()
  for (const name of ['a', 'b']) api.put(name)
  const access = {
    source: 'test',
    server: new URL(api.url),
    tls: { rejectUnauthorized: true },
    identity: async () => ({}),
    renew: () => false,
  }
  const connection = new Connection({ access, clock })
  const log = new FakeLog()
  const client = new KubeClient(connection, systemRandom)
  const context = { client, clock, random: systemRandom, log }
  const reflector = new Reflector(context, type, { timing: { backoffMs: () => 5, ...timing } })
  const changes: string[] = []
  reflector.subscribe(({ kind, object }) => void changes.push(`${kind} ${object.metadata.name}`))
  t.after(async () => {
    await reflector.stop()
    connection.close()
    await api.stop()
  })
  const names = () => reflector.list().map(({ metadata }) => metadata.name)
  const watching = () => waitFor(() => api.watches.size === 1, 'a watch is open')
  const count = (pattern: RegExp) => api.requests.filter(line => pattern.test(line)).length
  return { api, context, reflector, changes, names, watching, log, lists: () => count(/limit=100/), count }
}

async function started(t: TestContext, timing: Partial<ReflectorTiming> = {}, clock: Clock = systemClock) {
  const all = await open(t, timing, clock)
  all.reflector.start()
  await all.reflector.whenSynced()
  await all.watching()
  return all
}

test('lists the objects, then applies additions, changes and deletions', async t => {
  const { api, changes, reflector, names } = await started(t)
  api.put('c')
  api.put('a')
  api.remove('b')
  await waitFor(() => changes.length === 5, 'five changes')
  assert.deepEqual(changes, ['added a', 'added b', 'added c', 'updated a', 'deleted b'])
  assert.deepEqual(names(), ['a', 'c'])
  assert.equal(reflector.get({ namespace: 'default', name: 'b' }), undefined)
})

test('the first list waits for `after`, and a stop does not', async t => {
  const { context, reflector: urgent, lists } = await open(t)
  const waiting = new Reflector(context, type, { after: urgent.whenSynced() })
  const stopped = new Reflector(context, type, { after: new Promise(() => {}) })
  t.after(() => waiting.stop())
  waiting.start()
  stopped.start()
  await stopped.stop()
  await context.client.page(type, {}, { limit: 1 }) // a list that had begun would be ahead of this request
  assert.equal(lists(), 0)
  urgent.start()
  await waiting.whenSynced()
  assert.equal(waiting.list().length, 2)
})

test('a late subscriber is notified of the existing objects', async t => {
  const { reflector } = await started(t)
  const late: string[] = []
  const end = reflector.subscribe(({ kind, object }) => void late.push(`${kind} ${object.metadata.name}`))
  assert.deepEqual(late, ['added a', 'added b'])
  end()
})

const ANNOTATIONS = { 'kubectl.kubernetes.io/last-applied-configuration': '{}', kept: 'yes' }

/** The stored form of an object that has all fields that can be dropped. */
async function kept(t: TestContext, options: InformerOptions): Promise<KubeObject | undefined> {
  const { api, context } = await open(t)
  const metadata = { name: 'a', uid: 'u', resourceVersion: '7', managedFields: [{}], annotations: ANNOTATIONS }
  const list = { metadata: { resourceVersion: '101' }, items: [{ metadata, spec: { large: 'x' }, status: {} }] }
  api.once('list', (_request, response) => answer(response, 200, list))
  const reflector = new Reflector(context, type, options)
  reflector.start()
  await reflector.whenSynced()
  await reflector.stop()
  return reflector.list()[0]
}

test('managedFields and the last applied configuration are dropped on arrival, project keeps less', async t => {
  const metadata = { name: 'a', uid: 'u', resourceVersion: '7', annotations: { kept: 'yes' } }
  assert.deepEqual(await kept(t, { project: ({ metadata }) => ({ metadata }) }), { metadata })
})

test('objects that are written back whole keep the last applied configuration', async t => {
  const metadata = { name: 'a', uid: 'u', resourceVersion: '7', annotations: ANNOTATIONS }
  assert.deepEqual((await kept(t, { whole: true }))?.metadata, metadata)
})

test('a list of many pages is complete, and starts again if its continue token expires', async t => {
  const all = await open(t)
  for (let index = 0; index < 1_200; index++) all.api.put(`s${index}`)
  all.api.once('list', (_request, response) =>
    answer(response, 200, {
      metadata: { resourceVersion: '5', continue: '500' },
      items: [{ metadata: { name: 'stale', namespace: 'default', uid: 'x' } }],
    }),
  )
  all.api.once('list', (_request, response) => answer(response, 410, status(410, 'Expired', 'continue token')))
  all.reflector.start()
  await all.reflector.whenSynced()
  assert.equal(all.names().length, 1_202)
  assert.equal(all.names().includes('stale'), false)
})

const disturbances: [string, (api: ScriptedApi) => void | Promise<void>, { relisted: boolean }][] = [
  ['the server ends the watch', api => api.endWatches(), { relisted: false }],
  ['the connection is reset', api => api.resetWatches(), { relisted: false }],
  [
    'the connection is reset in the middle of a line',
    async api => {
      api.send('{"type":"ADDED","obj')
      await new Promise(resolve => setImmediate(resolve))
      api.resetWatches()
    },
    { relisted: false },
  ],
  [
    'the watch ends with half a line',
    api => {
      api.send('{"type":"ADDED","obj')
      api.endWatches()
    },
    { relisted: false },
  ],
  [
    'as an ERROR line',
    api => api.send(`${JSON.stringify({ type: 'ERROR', object: status(410, 'Expired', 'too old') })}\n`),
    { relisted: true },
  ],
  [
    'as an ERROR line',
    api => {
      api.send(`${JSON.stringify({ type: 'ERROR', object: status(500, 'InternalError', 'no') })}\n`)
    },
    { relisted: false },
  ],
  ['garbage', api => api.send('<html>gateway</html>\n'), { relisted: true }],
  ['an event without an object', api => api.send('{"type":"ADDED","object":{}}\n'), { relisted: true }],
  ['a line of 17 MB', api => api.send(`{"type":"ADDED","object":"${'x'.repeat(17 << 20)}"}\n`), { relisted: true }],
  [
    'the new watch is refused with 410',
    api => {
      api.once('watch', (_request, response) => answer(response, 410, status(410, 'Expired', 'too old')))
      api.endWatches()
    },
    { relisted: true },
  ],
  [
    'the new watch is refused with 500 and 429',
    api => {
      api.once('watch', (_request, response) => answer(response, 500, 'boom'))
      api.once('watch', (_request, response) => answer(response, 429, status(429, 'TooManyRequests', 'later')))
      api.endWatches()
    },
    { relisted: false },
  ],
  [
    'the list that asks for the version fails',
    api => {
      api.once('list', (_request, response) => answer(response, 400, 'no'))
      api.endWatches()
    },
    { relisted: true },
  ],
  [
    'the server is restarted',
    async api => {
      await api.stop()
      await api.start()
    },
    { relisted: false },
  ],
]
for (const [name, disturb, { relisted }] of disturbances)
  test(`nothing is missed when ${name}`, async t => {
    const { api, watching, names, changes, lists } = await started(t)
    const before = [...api.watches][0]
    await disturb(api)
    api.put('missed')
    api.remove('a')
    await waitFor(() => names().join() === 'b,missed', 'b and missed')
    await waitFor(() => api.watches.size === 1 && !api.watches.has(before!), 'another watch')
    await watching()
    api.put('later')
    await waitFor(() => names().includes('later'), 'later')
    assert.deepEqual(changes, ['added a', 'added b', ...changes.slice(2)])
    assert.deepEqual(changes.slice(2).sort(), ['added later', 'added missed', 'deleted a'])
    assert.equal(lists(), relisted ? 2 : 1)
  })

test('if the history was compacted during an interruption, a new list finds deleted objects', async t => {
  const { api, changes, names } = await started(t)
  await api.stop()
  api.remove('a')
  api.put('c')
  api.compact()
  api.put('d')
  await api.start()
  await waitFor(() => names().join() === 'b,c,d', 'b, c and d')
  assert.deepEqual(changes.slice(2), ['deleted a', 'added c', 'added d'])
})

test('a server that returns with older data is listed again, even if it accepts the watch', async t => {
  const { api, changes, names, lists } = await started(t)
  await api.stop()
  api.restore(5)
  api.put('restored')
  await api.start()
  await waitFor(() => names().join() === 'restored', 'restored')
  assert.deepEqual(changes.slice(2), ['deleted a', 'deleted b', 'added restored'])
  assert.equal(lists(), 2)
})

test('an event older than the last one leads to a list', async t => {
  const { api, names, lists } = await started(t)
  api.version = 7
  api.put('x')
  await waitFor(() => names().includes('x'), 'x')
  await waitFor(() => lists() === 2, 'a second list')
})

test('an object that was deleted and created again during an interruption counts as deleted and added', async t => {
  const { api, changes } = await started(t)
  await api.stop()
  api.remove('a')
  api.put('a')
  api.compact()
  await api.start()
  await waitFor(() => changes.length === 4, 'four changes')
  assert.deepEqual(changes.slice(2), ['deleted a', 'added a'])
})

test('events are complete even if their bytes arrive one at a time', async t => {
  const { api, reflector } = await started(t)
  const metadata = { name: 'é', namespace: 'default', uid: 'u', resourceVersion: '200', labels: { a: '漢字🚀' } }
  for (const byte of Buffer.from(`${JSON.stringify({ type: 'ADDED', object: { metadata } })}\n`)) {
    api.send(Uint8Array.of(byte))
    await new Promise(resolve => setImmediate(resolve))
  }
  await waitFor(() => reflector.get({ namespace: 'default', name: 'é' }) !== undefined, 'é')
  assert.equal(reflector.get({ namespace: 'default', name: 'é' })?.metadata.labels?.a, '漢字🚀')
})

test('bookmarks update the version, and keep a watch without changes open', async t => {
  const clock = new FakeClock()
  const { api, reflector, count } = await started(t, { idleMs: 60_000 }, clock)
  for (let beat = 0; beat < 12; beat++) {
    api.version += 1
    api.bookmark()
    await waitFor(() => reflector.status().resourceVersion === String(api.version), 'the version of the bookmark')
    clock.advance(50_000)
  }
  api.put('c')
  await waitFor(() => reflector.list().length === 3, 'c, on the watch of the beginning')
  assert.equal(count(/watch=true/), 1)
})

test('a watch without data is no failure: it is opened again, and continues from its last version', async t => {
  const { api, names, lists, count, log } = await started(t, { idleMs: 40 })
  await waitFor(() => count(/watch=true/) >= 3, 'three watches')
  api.put('c')
  await waitFor(() => names().includes('c'), 'c')
  assert.equal(lists(), 1)
  assert.deepEqual(log.lines, [])
})

test('a watch without data from a server that no longer answers is a failure', async t => {
  const clock = new FakeClock()
  const { api, reflector, log } = await started(t, {}, clock)
  api.once('any', () => {})
  await waitFor(() => {
    clock.advance(10_000)
    return reflector.isBehind
  }, 'the failure')
  assert.match(String(log.lines[0]?.fields.error), /no answer within/)
})

test('a version that the server has forgotten is no failure', async t => {
  const { api, lists, log, watching } = await started(t)
  api.once('watch', (_request, response) => answer(response, 410, status(410, 'Expired', 'too old')))
  api.endWatches()
  await waitFor(() => lists() === 2, 'the second list')
  await watching()
  const levels = log.lines.map(({ level }) => level)
  assert.deepEqual(levels, ['debug'])
})

test('a 429 is logged only if the retry fails too', async t => {
  const levelsAfter = async (refusals: number) => {
    const { api, reflector, log, watching } = await open(t)
    for (let i = 0; i < refusals; i++)
      api.once('list', (_request, response) => answer(response, 429, status(429, 'TooManyRequests', 'initializing')))
    reflector.start()
    await watching()
    return log.lines.map(({ level }) => level)
  }
  assert.deepEqual(await levelsAfter(1), [])
  assert.deepEqual(await levelsAfter(3), ['warn', 'info'])
})

test('a failed list is repeated with delays, and the informer is ready only after a successful one', async t => {
  const pauses: number[] = []
  const backoffMs = (failures: number) => {
    pauses.push(failures)
    return 1
  }
  const { api, reflector, log } = await open(t, { backoffMs })
  for (let failure = 0; failure < 2; failure++)
    api.once('list', (_request, response) => answer(response, 403, status(403, 'Forbidden', 'services is forbidden')))
  api.once('list', (_request, response) => answer(response, 200, '{"items":[{"metadata":{}}]}'))
  api.once('list', (_request, response) => answer(response, 200, '{"items":['))
  assert.equal(reflector.synced, false)
  reflector.start()
  await reflector.whenSynced()
  assert.deepEqual(pauses, [1, 2, 3, 4])
  assert.match(String(log.lines[0]?.fields.error), /GET \/api\/v1\/services: services is forbidden/)
  assert.equal(log.lines.filter(({ level }) => level === 'warn').length, 3)
})

test('if the server ends every watch at once, there are delays between them', async t => {
  const pauses: number[] = []
  let release = () => {}
  const backoffMs = (failures: number) => {
    pauses.push(failures)
    if (failures === 5) release()
    return 1
  }
  const fifth = new Promise<void>(resolve => {
    release = resolve
  })
  const { api, reflector } = await open(t, { backoffMs })
  for (let index = 0; index < 6; index++)
    api.once('watch', (_request, response) => {
      response.writeHead(200)
      response.end()
    })
  reflector.start()
  await fifth
  assert.deepEqual(pauses.slice(0, 5), [1, 2, 3, 4, 5])
})

test('delays grow even if the server takes long to refuse', async t => {
  const clock = new FakeClock()
  const pauses: number[] = []
  const backoffMs = (failures: number) => {
    pauses.push(failures)
    setImmediate(() => clock.advance(1))
    return 1
  }
  const { api, context: real } = await open(t)
  const refuse: Handler = (_request, response) => {
    clock.advance(2_000)
    answer(response, 503, 'overloaded')
  }
  for (let times = 0; times < 2; times++) api.once('list', refuse)
  for (let times = 0; times < 2; times++) api.once('watch', refuse)
  const reflector = new Reflector({ ...real, clock }, type, { timing: { backoffMs } })
  reflector.start()
  await waitFor(() => api.watches.size === 1, 'a watch is open')
  api.put('c')
  await waitFor(() => reflector.list().length === 3, 'c, so that the reflector knows of its watch')
  clock.advance(2_000)
  api.resetWatches()
  await waitFor(() => pauses.length === 5, 'five pauses')
  await reflector.stop()
  assert.deepEqual(pauses, [1, 2, 3, 4, 1])
})

test('after stop there are no notifications and no requests', async t => {
  const { api, reflector, changes } = await started(t)
  await reflector.stop()
  const requests = api.requests.length
  api.put('c')
  await waitFor(() => api.watches.size === 0, 'the watch is closed')
  assert.equal(changes.length, 2)
  assert.equal(api.requests.length, requests)
})

test('a listener that throws does not affect others', async t => {
  const { api, reflector, names, log } = await started(t)
  reflector.subscribe(() => {
    throw new Error('listener')
  })
  api.put('c')
  await waitFor(() => names().includes('c'), 'c')
  assert.equal(log.lines.filter(({ fields }) => fields.msg === 'listener failed').length, 3)
})

const versions: [string, string, boolean][] = [
  ['9', '10', true],
  ['10', '9', false],
  ['10', '10', false],
  ['18446744073709551614', '18446744073709551615', true],
  ['opaque', '10', false],
  ['10', '', false],
]
for (const [version, than, older] of versions)
  test(`version ${version} is ${older ? '' : 'not '}older than "${than}"`, () => {
    assert.equal(isOlder(version, than), older)
  })

test('a kind whose CRD is optional has no objects while that is missing, and causes no log line', async t => {
  const { api, context, log, watching } = await open(t)
  const reflector = new Reflector(context, type, { optionalCrd: true, timing: { pollMs: 1 } })
  t.after(() => reflector.stop())
  const changes: string[] = []
  reflector.subscribe(({ kind, object }) => void changes.push(`${kind} ${object.metadata.name}`))
  const missing: Handler = (_request, response) => void response.writeHead(404).end('404 page not found')
  api.once('list', missing)
  api.once('watch', missing)
  reflector.start()
  await watching()
  assert.deepEqual(changes, ['added a', 'added b', 'deleted a', 'deleted b', 'added a', 'added b'])
  assert.deepEqual(log.lines, [])
})

for (const [code, reason] of [
  [404, 'NotFound'],
  [403, 'Forbidden'],
] as const)
  test(`a dispensable kind that gets ${code} is not awaited, is logged once, and is read when it appears`, async t => {
    const fast: Clock = { ...systemClock, monotonic: () => systemClock.monotonic() * 1_000 }
    const { api, context, log } = await open(t, {}, fast)
    const reflector = new Reflector(context, type, { dispensable: true, timing: { pollMs: 1, backoffMs: () => 1 } })
    t.after(() => reflector.stop())
    api.allowed = code === 404
    let refusals = 0
    let isMissing = true
    const refuse: Handler = (_request, response) => {
      refusals++
      if (isMissing) api.once('list', refuse)
      answer(response, code, status(code, reason, 'not in this release'))
    }
    api.once('list', refuse)
    assert.equal(reflector.isAwaited, true)
    reflector.start()
    await waitFor(() => !reflector.isAwaited, 'the kind counts as unavailable')
    const [linesBefore, refusalsBefore] = [log.lines.length, refusals]
    await waitFor(() => refusals > refusalsBefore + 2, 'further lists')
    assert.deepEqual([reflector.synced, log.lines.length], [false, linesBefore])
    assert.match(String(log.lines.at(-1)?.fields.msg), /working without it/)
    isMissing = false
    await reflector.whenSynced()
    assert.equal(reflector.list().length, 2)
  })

/** Refuses every watch from now on. */
function forbidWatches(api: ScriptedApi): void {
  api.once('watch', (_request, response) => {
    forbidWatches(api)
    answer(response, 403, status(403, 'Forbidden', 'services is forbidden: cannot watch'))
  })
}

test('without the permission to watch it lists from time to time, and logs that once', async t => {
  const fast: Clock = { ...systemClock, monotonic: () => systemClock.monotonic() * 1_000 }
  const { api, reflector, changes, log } = await open(t, { pollMs: 1 }, fast)
  api.allowed = false
  forbidWatches(api)
  reflector.start()
  const logged = () => log.lines.filter(({ fields }) => /listing periodically/.test(String(fields.msg))).length
  await waitFor(() => logged() > 0, 'the permission counts as missing')
  const before = log.lines.length
  api.put('c')
  await waitFor(() => changes.includes('added c'), 'the change was polled')
  assert.deepEqual([logged(), log.lines.length], [1, before])
})

for (const allowed of [true, false])
  test(`one 403 on a watch, while the access review ${allowed ? 'allows' : 'denies'} it, causes no delay`, async t => {
    const { api, reflector, changes, watching } = await open(t, { pollMs: 3_600_000 })
    api.allowed = allowed
    api.once('watch', (_request, response) => answer(response, 403, status(403, 'Forbidden', 'cannot watch')))
    reflector.start()
    await watching()
    api.put('c')
    await waitFor(() => changes.includes('added c'), 'the change was seen')
  })

test('a reopened watch is behind until it has the changes that the stalled one did not deliver', async t => {
  const { api, reflector, names, lists, log } = await started(t, {}, new FakeClock())
  api.watches.clear()
  api.put('c')
  api.put('d')
  reflector.reopen()
  assert.equal(reflector.isBehind, true)
  await waitFor(() => !reflector.isBehind, 'the missed changes')
  assert.deepEqual([names(), lists(), log.lines], [['a', 'b', 'c', 'd'], 1, []])
})

test('a reopened watch that missed nothing is current when it stays quiet', async t => {
  const { api, reflector } = await started(t)
  api.version += 10 // changes of other kinds
  reflector.reopen()
  assert.equal(reflector.isBehind, true)
  await waitFor(() => !reflector.isBehind, 'the end of the wait')
})

test('relistsAfterInterruption notices a restore although the server has counted past the version', async t => {
  const { api, context, watching } = await open(t)
  const reflector = new Reflector(context, type, { relistsAfterInterruption: true, timing: { backoffMs: () => 5 } })
  t.after(() => reflector.stop())
  reflector.start()
  await watching()
  const deletions: boolean[] = []
  reflector.subscribe(({ kind }) => void (kind === 'deleted' && deletions.push(reflector.isBehind)))
  api.restore(api.version + 10)
  api.endWatches()
  await waitFor(() => deletions.length === 2, 'the deletions')
  assert.deepEqual([deletions, reflector.isBehind], [[true, true], false])
})

test('a round trip tells whether the server answers, and leaves the watch open', async t => {
  const { api, reflector, count } = await started(t)
  assert.equal(await reflector.roundTrip(), true)
  api.once('list', (_request, response) => answer(response, 500, status(500, 'InternalError', 'etcd has no leader')))
  assert.equal(await reflector.roundTrip(), false)
  assert.deepEqual([reflector.isBehind, api.watches.size, count(/watch=/)], [false, 1, 1])
})

test('reopening ends the delay after a failure', async t => {
  const { api, reflector, names } = await started(t, { backoffMs: () => 3_600_000 })
  api.resetWatches()
  await waitFor(() => reflector.isBehind, 'the failure')
  api.put('c')
  reflector.reopen()
  await waitFor(() => names().includes('c'), 'the missed change')
})

test('a watch that ran for its whole time continues without a request for the version', async t => {
  const clock = new FakeClock()
  const { api, names, count } = await started(t, {}, clock)
  api.put('c')
  await waitFor(() => names().includes('c'), 'c, so that the reflector knows of its watch')
  clock.advance(1000 * Number(/timeoutSeconds=(\d+)/.exec(api.requests.at(-1)!)![1]))
  api.endWatches()
  await waitFor(() => count(/watch=true/) === 2, 'the second watch')
  assert.equal(api.requests.length, 3)
})

/** A reflector as the speaker has it for Services. The handler answers its first request. */
async function streaming(t: TestContext, first: Handler, timing: Partial<ReflectorTiming> = {}) {
  const all = await open(t)
  const options = { optionalFieldSelector: 'spec.type=LoadBalancer', timing: { backoffMs: () => 5, ...timing } }
  const reflector = new Reflector({ ...all.context, streamsLists: true }, type, options)
  t.after(() => reflector.stop())
  all.api.once('watch', first)
  reflector.start()
  return { ...all, reflector, names: () => reflector.list().map(({ metadata }) => metadata.name) }
}

const lineOf = (type: string, object: object) => `${JSON.stringify({ type, object })}\n`
const added = (name: string, resourceVersion: string) => lineOf('ADDED', { metadata: { name, resourceVersion } })
const LIST_END = lineOf('BOOKMARK', {
  metadata: { resourceVersion: '20', annotations: { 'k8s.io/initial-events-end': 'true' } },
})

test('a streamed list has its objects in any order, and goes on as a watch in the same request', async t => {
  const lines = added('x', '9') + added('y', '3') + LIST_END + added('z', '21')
  const { api, names } = await streaming(t, (_request, response) => response.write(lines))
  await waitFor(() => names().join() === 'x,y,z', 'x, y and z')
  assert.equal(api.requests.length, 1)
  assert.match(api.requests[0]!, /sendInitialEvents=true.*fieldSelector=spec.type/)
})

const PART = added('x', '9') + lineOf('BOOKMARK', { metadata: { resourceVersion: '10' } })
const unstreamed: [string, Handler][] = [
  ['refuses it', (_request, response) => answer(response, 422, status(422, 'Invalid', 'forbidden for watch'))],
  ['forbids watches', (_request, response) => answer(response, 403, status(403, 'Forbidden', 'cannot watch'))],
  ['fails within it', (_request, response) => response.end(PART + lineOf('ERROR', status(500, '', 'old etcd')))],
  ['ends it early', (_request, response) => response.end(PART)],
  ['never marks its end', (_request, response) => response.write(PART)],
]
for (const [what, handler] of unstreamed)
  test(`pages replace a streamed list if the server ${what}`, async t => {
    const { reflector, names, log } = await streaming(t, handler, { listIdleMs: 50 })
    await reflector.whenSynced()
    assert.deepEqual([names(), log.lines], [['a', 'b'], []])
  })

test('a server that does not know the field of an optional selector is read without it', async t => {
  const refuse: Handler = (_request, response) =>
    answer(response, 400, status(400, 'BadRequest', 'field label not supported: spec.type'))
  const { api, names, watching, log } = await streaming(t, refuse)
  api.once('list', refuse)
  await watching()
  assert.deepEqual(names(), ['a', 'b'])
  assert.deepEqual(
    api.requests.map(request => request.includes('spec.type')),
    [true, true, false, false],
  )
  assert.deepEqual(
    log.lines.map(({ level }) => level),
    ['info'],
  )
})
