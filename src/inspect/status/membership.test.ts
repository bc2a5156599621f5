import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { KubeError } from '../../ports/index.ts'
import { aView } from '../../testing/inspect/diagnosis.ts'
import { FakeLiveCluster } from '../../testing/inspect/fake-live-cluster.ts'
import {
  advertisement,
  announcement,
  node,
  pod,
  pool,
  service,
  withMetadata,
} from '../../testing/kubernetes/cluster-objects.ts'
import { listCluster } from '../source/index.ts'
import { type ClusterStatus, observe, statusOf } from './index.ts'

/** The speaker on n1 is the oldest. */
function clusterWith(nodes: number, ...objects: KubeObject[]): FakeLiveCluster {
  const live = new FakeLiveCluster([pod('controller', 'controller'), pool('lan', ['192.0.2.0/28']), advertisement])
  for (let index = 1; index <= nodes; index++) {
    const status = { phase: 'Running', podIPs: [{ ip: `10.0.0.${index}` }, { ip: `fd00::${index}` }] }
    const speaker = pod('speaker', `speaker-n${index}`, status, { nodeName: `n${index}` })
    live.put(node(`n${index}`), withMetadata(speaker, { creationTimestamp: new Date(1000 * index).toISOString() }))
  }
  live.put(...objects)
  return live
}

async function statusIn(live: FakeLiveCluster): Promise<ClusterStatus> {
  const listing = listCluster(live.kube, { namespace: live.namespace }, [], 'status')
  return statusOf(await observe(live, listing), { hash: sha256 })
}

const failuresOf = ({ problems }: ClusterStatus) => problems.map(({ status, summary }) => `${status}: ${summary}`)

/** Only this speaker answers, as beside upstream's. */
function refuse(live: FakeLiveCluster, name: string, members: string[], code: string, from: string): void {
  const view = { ...aView(name, { speaker: { members } }), refusedPackets: [{ protocol: 'memberlist', code, from }] }
  live.podAnswer = server =>
    server.name === `speaker-${name}` ? view : Promise.reject(new KubeError('NOT_FOUND', '404'))
}

const DIFFERS =
  "fail: the speaker on n1 has another memberlist key than those on n2, so they cannot read each other's packets"
const REFUSALS: [what: string, members: string[], code: string, from: string, failures: string[]][] = [
  ['a speaker with another key', ['n1'], 'BAD_KEY', '10.0.0.2', [DIFFERS]],
  ['a speaker without a key', ['n1'], 'NOT_ENCRYPTED', 'fd00::2', [DIFFERS]],
  ['a speaker with another key, as a bundle of 0.1.0 has it', ['n1'], 'BAD_KEY', '10.0.0.2:40122', [DIFFERS]],
  ['a stranger, while a speaker is missing', ['n1'], 'BAD_KEY', '10.0.0.22', []],
  ['a speaker that has become a member since', ['n1', 'n2'], 'BAD_KEY', '10.0.0.2', []],
  ['a speaker, for another reason', ['n1'], 'RATE_LIMITED', '10.0.0.2', []],
]
for (const [what, members, code, from, failures] of REFUSALS)
  test(`status ${failures.length > 0 ? 'fails' : 'passes'} after refused packets of ${what}`, async () => {
    const live = clusterWith(2)
    refuse(live, 'n1', members, code, from)
    assert.deepEqual(failuresOf(await statusIn(live)), failures)
  })

for (const name of ['n1', 'n30'])
  test(`of 30 speakers six are queried, and ${name} is among them`, async () => {
    const live = clusterWith(30)
    refuse(live, name, [name], 'BAD_KEY', '10.0.0.15')
    assert.equal((await statusIn(live)).problems[0]?.code, 'memberlistKeysDiffer')
    assert.equal(live.requests.filter(request => request.startsWith('speaker')).length, 6)
  })

const TWO = 'fail: several nodes announce the same address by layer 2, so connections to it break'
const OWNERS: [what: string, web: string[], dns: string[], failures: string[]][] = [
  ['two nodes announce a Service', ['n1', 'n2'], ['n1'], [TWO]],
  ['Services that share an address have different nodes', ['n1'], ['n2'], [TWO]],
  ['they have the same node', ['n1'], ['n1'], []],
  ['the status of a removed node is left', ['n1', 'n9'], ['n1'], []],
]
for (const [what, web, dns, failures] of OWNERS)
  test(`status ${failures.length > 0 ? 'fails' : 'passes'} if ${what}`, async () => {
    const objects = Object.entries({ web, dns }).flatMap(([name, nodes]) => [
      service(name, '192.0.2.10'),
      ...nodes.map(one => announcement('ServiceL2Status', name, one)),
    ])
    const result = await statusIn(clusterWith(2, ...objects))
    assert.deepEqual(failuresOf(result), failures)
    for (const { services, nodes } of result.problems)
      assert.deepEqual([services.join(), nodes.join()], ['default/dns,default/web', 'n1,n2'])
  })

function withUnreadyOwner(members: string[], ...objects: KubeObject[]): Promise<ClusterStatus> {
  const unready = { ...node('n2'), status: { conditions: [{ type: 'Ready', status: 'Unknown' }] } }
  const web = [service('web', '192.0.2.1'), announcement('ServiceL2Status', 'web', 'n2')]
  const live = clusterWith(2, unready, ...web, ...objects)
  live.podAnswer = () => aView('n1', { speaker: { members } })
  return statusIn(live)
}

test('an owner that is not ready, and that other speakers hear, is the one problem of its Services', async () => {
  const { problems, services } = await withUnreadyOwner(['n1', 'n2'])
  assert.deepEqual(services[0]!.layer2, ['n2'])
  assert.deepEqual(
    problems.map(problem => [problem.status, problem.code, problem.nodes, problem.services]),
    [['fail', 'speakerNotReady', ['n2'], ['default/web']]],
  )
})

test('the status of a node that is not ready counts neither after a takeover, nor if nobody hears it', async () => {
  const takenOver = await withUnreadyOwner(['n1', 'n2'], announcement('ServiceL2Status', 'web', 'n1'))
  assert.deepEqual(takenOver.services[0]!.layer2, ['n1'])
  assert.deepEqual((await withUnreadyOwner(['n1'])).services[0]!.layer2, [])
})

for (const [state, warnings] of [
  ['Starting', 0],
  ['Active', 2],
] as const)
  test(`speakers that count only themselves get ${warnings} warnings in the state ${state}`, async () => {
    const live = clusterWith(2)
    live.podAnswer = ({ name }) => {
      const own = name.replace('speaker-', '')
      return aView(own, { speaker: { state, members: [own] } })
    }
    const { problems } = await statusIn(live)
    assert.equal(problems.filter(({ code }) => code === 'membersUnseen').length, warnings)
  })
