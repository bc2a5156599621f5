/** `metallbctl diagnose peer`: the sessions of one BGPPeer, on every node that should have one. */

import { stateWord } from '../../control/speaker/bgp/index.ts'
import type { NeighborState } from '../../speaker-api/index.ts'
import type { Cluster } from '../explain/index.ts'
import { BFD_ADVICE } from './advice.ts'
import { type Check, checksOf } from './check.ts'
import { type Diagnosis, diagnosisOf } from './diagnose.ts'

const { pass, warn, fail, unknown } = checksOf('bgp-advertise')

export interface PeerSubject {
  readonly name: string
  readonly cluster: Cluster
  /** By node: the state of its sessions, or why it is not known. */
  readonly nodes: readonly { readonly node: string; readonly neighbors: readonly NeighborState[] | Error }[]
}

export function diagnosePeer({ name, cluster, nodes }: PeerSubject): Diagnosis {
  const checks = nodes.flatMap(({ node, neighbors }) => {
    if (neighbors instanceof Error)
      return [unknown('session', { node, summary: `the speaker on ${node} cannot be asked: ${neighbors.message}` })]
    return neighbors.filter(one => one.name === name).map(one => sessionCheck(node, one))
  })
  const none = fail('session', {
    summary: 'no node has a session with it',
    fix: 'see whether spec.nodeSelectors of the BGPPeer selects a node',
  })
  return diagnosisOf(`BGPPeer ${name}`, checks.length > 0 ? checks : [none], cluster.unread)
}

export function sessionCheck(node: string, one: NeighborState): Check {
  const { name, address, port, state, missing, lastClose, prefixesSent, prefixesWanted, bfd } = one
  const who = `${node}: the session with ${name} (${address} port ${port})`
  const evidence = evidenceOf(one)
  if (state === 'unknown')
    return unknown('session', { node, summary: `${who} belongs to frr-k8s, which does not report it`, evidence })
  if (state !== 'established') {
    const why = missing ?? lastClose?.reason
    const summary = `${who} is ${stateWord(state)}${why === undefined ? '' : `: ${why}`}`
    return fail('session', { node, summary, evidence, fix: adviceOn(one) })
  }
  if (bfd !== undefined && bfd.state !== 'up')
    return warn('session', {
      node,
      summary: `${who} is up, but BFD is ${bfd.state}`,
      evidence,
      fix: BFD_ADVICE,
    })
  if (prefixesSent < prefixesWanted) {
    const missed = one.routes.flatMap(({ prefix, notSent }) => (notSent ? [`${prefix}: ${notSent}`] : []))
    return warn('session', {
      node,
      summary: `${who} is up, but the peer gets ${prefixesSent} of ${prefixesWanted} routes`,
      evidence: missed,
    })
  }
  return pass('session', { node, summary: `${who} is up, and the peer gets ${prefixesSent} routes` })
}

function evidenceOf({ localAsn, remoteAs, config, establishedCount, lastClose }: NeighborState): string[] {
  const ago =
    lastClose === undefined ? [] : [`last closed ${Math.round(lastClose.agoMs / 1000)} s ago: ${lastClose.reason}`]
  const signed = config.signed === undefined ? 'no password' : `signed by ${config.signed}`
  return [`AS ${localAsn} here, AS ${remoteAs} there, ${signed}, established ${establishedCount} times`, ...ago]
}

/** A wrong password looks like a closed port, because the router silently drops segments with a missing or wrong signature. */
function adviceOn({ address, port, config, lastClose, missing }: NeighborState): string {
  const why = `${missing ?? ''} ${lastClose?.reason ?? ''}`
  if (/refused/i.test(why))
    return `let the router listen on ${address} port ${port}, and configure this node as its neighbor`
  if (/AS\b|ASN/.test(why)) return 'compare spec.peerASN and spec.myASN of the BGPPeer with the router'
  const password =
    config.signed === undefined
      ? 'whether the router wants a password'
      : 'whether the password is the same on the router'
  return `see whether TCP port ${port} of ${address} is reachable, and ${password}`
}
