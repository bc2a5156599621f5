import { selects } from '../../../../core/kubernetes/labels.ts'
import type { ServiceView } from '../../../../speaker-api/index.ts'
import type { Cluster } from '../../../source/index.ts'
import { adviceAgainst } from '../../causes/advice.ts'
import { familyOf, report, takes, unrouted } from '../../causes/routes.ts'
import { missedNodes, wantedAndFound } from '../../causes/selectors.ts'
import { advertising, sessionsOf, sessionsOfService, specOf } from '../../causes/sessions.ts'
import { type Details, fail } from '../../finding.ts'
import { defineProblems } from '../../problem.ts'

export const PEERS = defineProblems([
  {
    code: 'noPeer',
    check: 'sessions',
    seen: 'no BGPPeer selects a node that announces, or the BGPAdvertisement names other peers',
    isSymptom: true,
    stage: 'advertisement',
    service(subject) {
      const troubles = advertising(subject)
        .filter(view => view.sessions.length === 0 && !lacksFamily(view))
        .map(({ node }) => ({
          node,
          what: 'no BGPPeer applies',
          ...whyNoPeer(node, subject.cluster),
        }))
      return report(troubles, subject)
    },
    peer(subject) {
      const { name, cluster, nodes } = subject
      const haveAllAnswered = nodes.length > 0 && !nodes.some(({ neighbors }) => neighbors instanceof Error)
      if (!haveAllAnswered || sessionsOf(subject).length > 0) return undefined
      const { nodeSelectors = [] } = specOf(name, cluster)
      const summary = 'no node has a session with it'
      if (nodeSelectors.length === 0) {
        return fail(summary, {
          check: 'session',
          fix: 'metallbctl diagnose config shows whether the speakers use the newest configuration',
        })
      }
      const { first, all } = missedNodes(nodeSelectors, cluster)
      return fail(summary, {
        cause: `its spec.nodeSelectors ${first}`,
        check: 'session',
        fix: `correct the selector: it ${all}`,
      })
    },
  },
  {
    code: 'familyWithoutPeer',
    check: 'sessions',
    seen: 'the Service has an address of a family that none of its BGPPeers takes',
    service(subject) {
      const sessions = sessionsOfService(subject)
      if (sessions.length === 0 && !advertising(subject).some(lacksFamily)) return undefined
      const peer = sessions[0]?.peer ?? subject.cluster.snapshot.peers?.[0]?.metadata.name ?? ''
      const spec = sessions[0]?.spec ?? specOf(peer, subject.cluster)
      return unrouted(subject)
        .filter(prefix => !sessions.some(session => takes(session, prefix)))
        .map(prefix =>
          fail(`no router gets the route to ${prefix}`, {
            cause: `no BGPPeer takes ${familyOf(prefix)} routes`,
            fix:
              `set spec.dualStackAddressFamily: true in BGPPeer ${peer} (${spec.peerAddress}), ` +
              `or add a BGPPeer with an ${familyOf(prefix)} address`,
          }),
        )
    },
  },
])

/** A speaker lists no session with a peer that takes none of the Service's families. */
function lacksFamily({ verdict }: ServiceView): boolean {
  return verdict!.bgp.warnings.some(({ code }) => code === 'noPeerForFamily')
}

function whyNoPeer(node: string, { snapshot }: Cluster): Details {
  const { peers = [], nodes = [], bgpAdvertisements = [] } = snapshot
  const own = nodes.filter(({ metadata }) => metadata.name === node)
  const selecting = peers.filter(({ spec: { nodeSelectors = [] } = {} }) =>
    selects(nodeSelectors, own[0]?.metadata.labels),
  )
  if (snapshot.peers?.length === 0) return { cause: 'no BGPPeer exists', fix: 'create one for the router' }
  if (peers[0] !== undefined && selecting.length === 0) {
    const { metadata, spec } = peers[0]
    return {
      cause: `spec.nodeSelectors of BGPPeer ${metadata.name} ${wantedAndFound(spec!.nodeSelectors!, own)}`,
      fix: `if ${node} should have a session, correct the selector, or add a BGPPeer for it`,
    }
  }
  const names = selecting.map(({ metadata }) => metadata.name)
  const naming = bgpAdvertisements.find(
    ({ spec }) => spec?.peers?.length && !spec.peers.some(one => names.includes(one)),
  )
  if (naming === undefined || names.length === 0) return { fix: adviceAgainst('noMatchingPeer') }
  const [advertisement, named] = [`BGPAdvertisement ${naming.metadata.name}`, naming.spec!.peers!.join(', ')]
  return {
    cause: `spec.peers of ${advertisement} has ${named}, and the node's peers are ${names.join(', ')}`,
    fix: `correct spec.peers of ${advertisement}, which takes names of BGPPeers`,
  }
}
