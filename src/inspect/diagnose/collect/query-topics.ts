/** Queries a running cluster, and the speakers that it concerns, about a node, a peer or the configuration. */
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { KubeError } from '../../../ports/index.ts'
import type { NeighborState } from '../../../speaker-api/index.ts'
import { Failed } from '../../failed.ts'
import { type Cluster, type LiveCluster, listCluster, podsOf } from '../../source/index.ts'
import { type Diagnosis, diagnoseConfig, diagnoseNode, diagnosePeer } from '../diagnose.ts'
import { evidenceAboutFrr } from './query-frr.ts'
import { evidenceAboutPods, evidenceAboutRouters, evidenceAboutSilence, joined } from './read-evidence.ts'
import { evidenceAboutFrrK8s, withFrrK8sPods } from './read-frr-k8s.ts'

async function read(live: LiveCluster): Promise<Cluster> {
  const { kube, namespace } = live
  return withFrrK8sPods(await listCluster(kube, { namespace, own: namespace }), live)
}

/** @throws Failed if the objects are known, and none has the name */
function requireAmong(objects: readonly KubeObject[] | undefined, what: string, name: string): void {
  const known = objects?.map(({ metadata }) => metadata.name)
  if (known?.includes(name) === false)
    throw new Failed(`there is no ${what} ${name}; there are: ${known.join(', ') || 'none'}`)
}

export async function aboutNode(live: LiveCluster, name: string, isPassive: boolean): Promise<Diagnosis> {
  const cluster = await read(live)
  requireAmong(cluster.snapshot.nodes, 'node', name)
  const pods = (cluster.pods ?? []).filter(({ spec }) => spec?.nodeName === name)
  const [[answer], clues] = await Promise.all([
    live.speakers.states(pods, { generations: true, refresh: !isPassive }),
    evidenceAboutPods(live, { ...cluster, pods: cluster.pods && [...podsOf('controller', cluster.pods), ...pods] }),
  ])
  const isSilent = answer === undefined || answer.state instanceof KubeError
  const [facts] = isSilent || isPassive ? [] : await live.speakers.nodeFacts(pods)
  const silence = isSilent && (await evidenceAboutSilence(live, cluster, [{ node: name }]))
  const frr = await evidenceAboutFrr(live, cluster, isSilent || isPassive ? [] : [{ node: name }])
  return diagnoseNode({
    name,
    cluster,
    clues: { ...clues, ...silence, ...frr },
    state: answer?.state,
    facts: facts?.state,
  })
}

export async function aboutPeer(live: LiveCluster, name: string, isPassive: boolean): Promise<Diagnosis> {
  const cluster = await read(live)
  requireAmong(cluster.snapshot.peers, 'BGPPeer', name)
  const answers = await live.speakers.states(cluster.pods ?? [], { refresh: !isPassive })
  const nodes = answers.map(({ node, state }) => ({
    node,
    neighbors: state instanceof KubeError ? state : state.bgp.neighbors,
  }))
  const isLacking = (one: NeighborState) =>
    one.name === name && (one.state !== 'established' || (one.bfd?.state ?? 'up') !== 'up')
  const down = nodes.filter(({ neighbors }) => !(neighbors instanceof Error) && neighbors.some(isLacking))
  const tested = isPassive ? [] : down
  const clues = joined(
    ...(await Promise.all([
      evidenceAboutFrrK8s(live, cluster),
      evidenceAboutFrr(live, cluster, tested),
      evidenceAboutRouters(
        live,
        cluster,
        tested.map(({ node }) => node),
      ),
    ])),
  )
  return diagnosePeer({ name, cluster, clues, nodes })
}

export async function aboutConfig(live: LiveCluster): Promise<Diagnosis> {
  const cluster = await read(live)
  const answers = await live.speakers.states(cluster.pods ?? [], { generations: true })
  const speakers = answers.map(({ node, state }) => ({
    node,
    status: state instanceof KubeError ? state : state.configuration,
  }))
  return diagnoseConfig({ cluster, speakers })
}
