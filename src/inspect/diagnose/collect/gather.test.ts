/** What is read from a running cluster, and which speaker is asked what. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setImmediate } from 'node:timers/promises'
import { sha256 } from '../../../adapters/system/hash.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { KubeError } from '../../../ports/index.ts'
import type { ProbeAnswer } from '../../../speaker-api/index.ts'
import { answeredBy, aView, BY_BGP, IP, objectsWith, probed, VIEWS } from '../../../testing/inspect/diagnosis.ts'
import { FakeLiveCluster } from '../../../testing/inspect/fake-live-cluster.ts'
import { object, pod, service, slice } from '../../../testing/kubernetes/cluster-objects.ts'
import { aboutConfig, aboutNode, aboutPeer, diagnoseService, gatherAbout, watchService } from '../index.ts'

const STATE = '/debug/v1/state'
const PROBE = '/debug/v1/probe'
const WEB = 'service=default%2Fweb'
const START_TRACE = `${PROBE}?trace=default%2Fweb&step=start`

/** Speakers that answer as in a healthy cluster, in which n1 announces. */
function running(
  objects: Record<string, KubeObject | undefined> = {},
  changes: Record<string, Partial<ProbeAnswer>> = {},
) {
  const live = new FakeLiveCluster(objectsWith(objects))
  const speakers = { views: VIEWS, arpRequests: 3 }
  live.podAnswer = ({ name }, path) => {
    const isOwn = ({ node }: { node: string }) => name === `speaker-${node}`
    const view = speakers.views.find(isOwn)
    if (path.startsWith(STATE)) return view && { ...view, bgp: { neighbors: [] } }
    if (path.includes('trace=')) throw new KubeError('NOT_FOUND', 'no trace')
    const answer = probed(changes).probes.answers.find(isOwn)!
    if (path.includes('via=')) return { ...answer, attempts: [{ via: IP, address: IP, port: 80, answer: 'accepted' }] }
    if (answer.node === 'n1' && path.includes(WEB)) speakers.arpRequests += 2
    return { ...answer, requests: answer.node === 'n1' ? { [IP]: speakers.arpRequests } : {} }
  }
  const asked = (name: string) =>
    live.requests.flatMap(one => (one.startsWith(`${name} `) ? one.split(' ')[1]!.replace(/&(id|first)=\d+/g, '') : []))
  return { live, speakers, asked }
}

test('without probes, speakers are only asked for their state', async () => {
  const { live, asked } = running()
  const { answers, probes, isLive, cluster } = await gatherAbout(live, 'default/web', 'never')
  assert.deepEqual([answers.views.length, probes, isLive, cluster.backends], [3, undefined, true, undefined])
  assert.deepEqual([asked('speaker-n2'), asked('GET')], [[`${STATE}?${WEB}&generations=true`], []])
})

test('with probes, two other nodes send what a client sends', async () => {
  const { live, asked } = running()
  const { probes } = await gatherAbout(live, 'default/web', 'never', { client: '198.51.100.7', anyEndpoint: true })
  assert.deepEqual(asked('speaker-n2'), [
    `${STATE}?${WEB}&generations=true&refresh=true`,
    START_TRACE,
    `${PROBE}?${WEB}&endpoints=any&client=198.51.100.7&connect=none`,
    `${PROBE}?${WEB}&endpoints=any&syns=8&udpPaths=1&via=${IP}`,
    START_TRACE,
  ])
  assert.deepEqual([asked('speaker-n3').length, asked('GET')], [5, ['/version']])
  assert.deepEqual(
    probes?.attempts,
    ['n2', 'n3'].map(from => ({ via: IP, address: IP, port: 80, answer: 'accepted', from, through: 'n1' })),
  )
  assert.deepEqual([probes.arrived, probes.silent], [undefined, []])
})

test('if a node takes the address over between the request and the probe, both are repeated', async () => {
  const { live, speakers, asked } = running()
  const { podAnswer } = live
  speakers.views = [aView('n1'), ...VIEWS.slice(1)]
  live.podAnswer = (pod, path) => {
    if (path.startsWith(PROBE)) speakers.views = VIEWS
    return podAnswer(pod, path)
  }
  const { answers } = await gatherAbout(live, 'default/web', 'never', {})
  assert.equal(answers.views[0]?.verdict?.layer2.announces, true)
  assert.equal(asked('speaker-n1').filter(path => path.startsWith(`${PROBE}?${WEB}`)).length, 2)
})

test('the probe is not repeated for a node that answers without announcing', async () => {
  const { live, asked } = running({}, { n2: { neighbors: [answeredBy('n1', 'n3')] } })
  await gatherAbout(live, 'default/web', 'never', {})
  const timesAsked = (start: string) => asked('speaker-n1').filter(path => path.startsWith(start)).length
  assert.deepEqual([timesAsked(STATE), timesAsked(`${PROBE}?${WEB}`)], [2, 1])
})

test('a speaker without the network of its node tests nothing', async () => {
  const { live, asked } = running()
  const status = { phase: 'Running', podIP: '10.244.2.7', hostIP: '192.0.2.2' }
  live.put(pod('speaker', 'speaker-n2', status, { nodeName: 'n2' }))
  await gatherAbout(live, 'default/web', 'never', {})
  const isTesting = (name: string) => asked(name).some(path => path.startsWith(PROBE))
  assert.deepEqual([isTesting('speaker-n2'), isTesting('speaker-n3')], [false, true])
})

test('the certificates of the speakers are read once, and not before each request', async () => {
  const { live } = running()
  const listed: string[] = []
  live.kube.fail = (_verb, { plural }) => void listed.push(plural)
  await gatherAbout(live, 'default/web', 'never', {})
  assert.equal(listed.filter(plural => plural === 'configurationstates').length, 1)
})

test('the path is tested while the API server is timed', async () => {
  const { live, asked } = running()
  let askedMeanwhile: string[] = []
  const request = async () => {
    await setImmediate()
    askedMeanwhile = asked('speaker-n2')
    return { status: 200, text: '' }
  }
  await gatherAbout({ ...live, http: { request } }, 'default/web', 'never', {})
  assert.ok(askedMeanwhile.includes(START_TRACE))
})

test('after a loss all is repeated without limits, and ARP requests are counted meanwhile', async () => {
  const { live, asked } = running({}, { n3: { neighbors: [answeredBy()] } })
  const { probes } = await gatherAbout(live, 'default/web', 'never', {})
  assert.deepEqual(probes?.arrived, { [IP]: 2 })
  assert.deepEqual(
    asked('speaker-n3')
      .filter(path => path.startsWith(`${PROBE}?${WEB}`))
      .slice(2),
    [`${PROBE}?${WEB}`, `${PROBE}?${WEB}&via=${IP}`],
  )
})

test('the Pods that the Service selects are read, and speakers may connect to them', async () => {
  const labelled = (name: string, labels: Record<string, string>, namespace = 'default') =>
    object('v1', 'Pod', { name, namespace, labels }, { status: { podIP: '10.0.0.1' } })
  const selector = { app: 'web', tier: 'a' }
  const { live, asked } = running({
    service: service('web', IP, { selector }),
    api: service('api'),
    own: labelled('own', selector),
    partly: labelled('partly', { app: 'web' }),
    foreign: labelled('foreign', selector, 'shop'),
  })
  const { cluster, clues } = await gatherAbout(live, 'default/web', 'never', {})
  assert.deepEqual(
    [cluster.backends?.map(({ metadata }) => metadata.name), Object.keys(clues!.backends!)],
    [['own'], ['own']],
  )
  assert.equal(asked('speaker-n1')[2], `${PROBE}?${WEB}&endpoints=10.0.0.1&connect=endpoint%2CclusterIP%2Caddress`)
  assert.equal((await gatherAbout(live, 'default/none', 'never')).cluster.backends, undefined)
})

test('advertisements in other namespaces are looked for only if the Service is announced to nobody', async () => {
  const astray = object('metallb.io/v1beta1', 'L2Advertisement', { name: 'astray', namespace: 'default' })
  const { live, speakers } = running({ astray })
  const misplacedWith = async (views: typeof VIEWS) => {
    speakers.views = views
    return (await gatherAbout(live, 'default/web', 'never')).cluster.misplaced?.objects.map(one => one.metadata.name)
  }
  const routed = aView('n1', { bgp: true, sessions: [{ peer: 'tor', state: 'established', notSent: [] }] })
  for (const views of [VIEWS, [routed, aView('n2')], []]) assert.equal(await misplacedWith(views), undefined)
  assert.deepEqual(await misplacedWith([aView('n1'), aView('n2')]), ['astray'])
})

test('about a node only its speaker is asked, and about the kernel only if that may be tested', async () => {
  const { live, speakers, asked } = running()
  assert.equal(
    (await aboutNode(live, 'n2', false)).checks.at(-1)?.summary,
    'its kernel settings allow forwarding on eth0; no packet was sent',
  )
  await aboutNode(live, 'n2', true)
  const state = `${STATE}?generations=true`
  assert.deepEqual([asked('speaker-n2'), asked('speaker-n1')], [[`${state}&refresh=true`, PROBE, state], []])
  speakers.views = []
  assert.equal(
    (await aboutNode(live, 'n1', false)).verdict.summary,
    'its speaker cannot be queried: connection refused',
  )
  assert.equal(asked('speaker-n1').length, 1)
})

test('a node or peer that does not exist is refused, unless the user may not list them', async () => {
  const { live } = running()
  await assert.rejects(aboutNode(live, 'n9', true), { message: 'there is no node n9; there are: n1, n2, n3' })
  await assert.rejects(aboutPeer(live, 'tor', true), { message: 'there is no BGPPeer tor; there are: none' })
  live.refuse('FORBIDDEN', 'nodes', 'pods', 'bgppeers')
  for (const { verdict } of [
    await aboutNode(live, 'n9', false),
    await aboutPeer(live, 'tor', true),
    await aboutConfig(live),
  ])
    assert.equal(verdict.status, 'unknown')
})

test('about a peer and the configuration every speaker is asked', async () => {
  const { live, speakers, asked } = running(BY_BGP)
  assert.equal((await aboutPeer(live, 'tor', true)).verdict.summary, 'no node has a session with it')
  speakers.views = VIEWS.slice(0, 2)
  assert.equal(
    (await aboutPeer(live, 'tor', false)).verdict.summary,
    'the speaker on n3 cannot be queried: connection refused',
  )
  assert.deepEqual(
    (await aboutConfig(live)).checks.map(({ status }) => status),
    ['warn', 'pass', 'pass', 'unknown'], // the pool has the peer's address
  )
  assert.deepEqual(asked('speaker-n1'), [STATE, `${STATE}?refresh=true`, `${STATE}?generations=true`])
})

test('--watch says how things are, then each change once, and outlasts speakers and the API server', async () => {
  const { live, speakers } = running({
    other: slice('api', 'n3'),
    controller: pod('controller', 'c', { containerStatuses: [{ name: 'controller', restartCount: 0 }] }),
  })
  speakers.views = VIEWS.slice(0, 1)
  const steps: (() => unknown)[] = [
    () => live.remove(slice('web', 'n2')),
    () => live.remove(pod('controller', 'c')),
    () => Object.assign(speakers, { views: [] }),
    () => live.refuse('NETWORK', 'services'),
    () => {},
    () => live.refuse('NETWORK'),
    () => Object.assign(speakers, { views: [aView('n1')] }),
    () => live.remove(service('web')),
  ]
  const said: string[] = []
  const next = async () => {
    const step = steps.shift()
    step?.()
    return step !== undefined
  }
  const { changes, unknown } = await watchService(live, 'default/web', { say: text => said.push(text), next })
  assert.deepEqual(said, [
    'watching Service default/web; Ctrl-C ends this',
    'the Service has 192.0.2.10',
    'endpoint 10.0.0.1 on n2 is ready',
    'n1, by layer 2, announces it',
    'the speaker on n2 does not answer: connection refused',
    'the speaker on n3 does not answer: connection refused',
    'endpoint 10.0.0.1 on n2 is gone',
    'container controller of Pod c is gone',
    'the speaker on n1 does not answer: connection refused',
    'the cluster cannot be queried: cannot get services',
    'the cluster answers again',
    'the speaker on n1 answers: it does not announce the Service',
    'n1, by layer 2, does not announce it: another node comes first',
    'the Service does not exist',
  ])
  assert.equal(changes.length, 6)
  assert.deepEqual(unknown, [
    'at times the speaker on n2 did not answer, so it is not known what it announced then',
    'at times the speaker on n3 did not answer, so it is not known what it announced then',
    'at times no speaker answered, so it is not known which nodes announced it then',
    'the cluster could not be queried for some time, so it is not known what changed meanwhile',
  ])
})

test('--watch knows all while the speakers answer, and not who announces if the user may not list Pods', async () => {
  const { live } = running()
  const watch = () => watchService(live, 'default/web', { say: () => {}, next: async () => false })
  assert.deepEqual(await watch(), { changes: [], unknown: [] })
  live.refuse('FORBIDDEN', 'pods')
  assert.deepEqual((await watch()).unknown, [
    'at times no speaker answered, so it is not known which nodes announced it then',
  ])
})

test('--watch lets the owner ask by ARP only while a speaker is silent, and never if it is passive', async () => {
  const requests = async (views: typeof VIEWS, passive?: boolean) => {
    const { live, speakers } = running()
    speakers.views = views
    await watchService(live, 'default/web', { say: () => {}, next: async () => false, passive })
    return live.requests.filter(request => request.includes(PROBE))
  }
  assert.deepEqual(await requests(VIEWS), [])
  assert.deepEqual(await requests(VIEWS.slice(0, 2)), [`speaker-n1 ${PROBE}?ip=${IP}`])
  assert.deepEqual(await requests(VIEWS.slice(0, 2), true), [])
})

test('--watch does not wait for a speaker that hangs', async () => {
  const { live } = running()
  const { podAnswer } = live
  live.podAnswer = (server, path) => (server.name === 'speaker-n3' ? new Promise(() => {}) : podAnswer(server, path))
  const said: string[] = []
  const watching = watchService(live, 'default/web', { say: text => said.push(text), next: async () => false })
  await setImmediate()
  live.clock.advance(3000)
  await watching
  assert.equal(said.at(-1), 'the speaker on n3 does not answer: no answer within 3000 ms after the first speaker')
})

test("a user who may not send in another host's name still gets the other test packets", async () => {
  const { live, speakers, asked } = running()
  const { podAnswer } = live
  speakers.views = VIEWS.map(({ node }) => ({ ...VIEWS[0]!, node }))
  live.podAnswer = (pod, path) => {
    if (path.includes('&as=')) throw new KubeError('FORBIDDEN', 'the user needs permission to post')
    return path.includes('step=start') ? {} : podAnswer(pod, path)
  }
  const gathered = await gatherAbout(live, 'default/web', 'never', { client: '198.51.100.7' })
  assert.ok(asked('speaker-n1').some(path => path.includes('&as=')))
  assert.ok(gathered.probes?.attempts?.some(({ from }) => from === 'n2'))
  const diagnosis = diagnoseService(gathered, 'default/web', { hash: sha256 })
  assert.ok('checks' in diagnosis)
  const { summary = '', evidence, isUntested } = diagnosis.checks.find(({ check }) => check === 'spoofed-packets') ?? {}
  assert.match(summary, /were not tested/)
  assert.deepEqual([evidence, isUntested], [['the user needs permission to post'], true])
})

async function verdictIn(live: FakeLiveCluster) {
  const diagnosis = diagnoseService(await gatherAbout(live, 'default/web', 'never', {}), 'default/web', {
    hash: sha256,
  })
  assert.ok('verdict' in diagnosis)
  return diagnosis.verdict
}

const UNFINISHED = 'unknown: no problem was found in what was checked'

async function summaryIn(live: Parameters<typeof verdictIn>[0]): Promise<string> {
  const { status, summary } = await verdictIn(live)
  return `${status}: ${summary}`
}

test('if test packets are not sent in time, the verdict is unknown', async () => {
  const { live, asked } = running()
  assert.equal((await verdictIn(live)).status, 'pass')
  const { podAnswer } = live
  live.podAnswer = (pod, path) => {
    if (path.includes('via=')) throw new KubeError('NETWORK', 'no answer')
    return podAnswer(pod, path)
  }
  assert.equal(await summaryIn(live), UNFINISHED)
  assert.match(asked('speaker-n2').at(-1)!, /via=/, 'a speaker that has timed out is not queried again')
})

test('a node without a speaker is known by its MAC, and has the kube-proxy of the others', async () => {
  const n4 = object(
    'v1',
    'Node',
    { name: 'n4' },
    { status: { addresses: [{ type: 'InternalIP', address: '192.0.2.4' }] } },
  )
  const neighbors = [{ ...answeredBy(), answers: [{ mac: '02:00:00:00:00:04' }] }]
  const { live } = running({ n4 }, { n1: { neighbors, kernelAnswers: [{ ip: IP, interface: 'kube-ipvs0' }] } })
  assert.match((await verdictIn(live)).summary, /^n4 .* without strictARP$/)
})

test('the verdict is unknown if the senders refuse the probe, or give up waiting for the MAC', async () => {
  for (const isRefused of [true, false]) {
    const { live } = running()
    const { podAnswer } = live
    live.podAnswer = (pod, path) => {
      if (isRefused && path.includes('connect=none')) throw new KubeError('FORBIDDEN', 'refused')
      return path.includes('via=') ? { node: 'n2', attempts: [], unresolved: [IP] } : podAnswer(pod, path)
    }
    assert.equal(await summaryIn(live), UNFINISHED)
  }
})

test('a loss at an owner whose speaker is silent is located too', async () => {
  const { live, speakers, asked } = running()
  const { podAnswer } = live
  speakers.views = VIEWS.slice(1)
  const attempts = [{ via: IP, address: IP, port: 80, answer: 'none' }]
  live.podAnswer = (pod, path) => (path.includes('via=') ? { node: 'n2', attempts } : podAnswer(pod, path))
  await gatherAbout(live, 'default/web', 'never', {})
  assert.ok(asked('speaker-n2').includes(`${PROBE}?${WEB}`))
})

test('a ping without a reply is no loss while a speaker is silent, whose node may have got the reply', async () => {
  const client = '198.51.100.7'
  const { live, speakers } = running()
  const { podAnswer } = live
  live.podAnswer = (pod, path) => {
    const node = pod.name.replace('speaker-', '')
    if (path.includes('trace=')) return { node, sightings: [], requests: [], found: [], counted: [], macs: [] }
    if (path.includes('ping=')) return { node, attempts: [], pings: [{ host: client, address: IP, id: 1, ownId: 2 }] }
    return podAnswer(pod, path)
  }
  const lostPings = async () => (await gatherAbout(live, 'default/web', 'never', { client })).probes?.roundTrips?.length
  assert.equal(await lostPings(), 1)
  speakers.views = VIEWS.slice(0, 2)
  assert.equal(await lostPings(), 0)
})
