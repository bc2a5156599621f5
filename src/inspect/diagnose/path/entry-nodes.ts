/** What the probes say about the announcing nodes, through which the traffic of clients enters. */
import type { ProbeAnswer, Reach } from '../../../speaker-api/index.ts'
import { announcersIn, announcingNodes, decisionsOf, type PathFacts } from '../facts.ts'

/** The probes of the announcing nodes, with the interfaces on which requests for this Service arrive. */
export function entries(subject: PathFacts): ProbeAnswer[] {
  const announcing = announcingNodes(subject)
  const routed = announcersIn(decisionsOf(subject, 'bgp'))
  return (subject.probes?.answers ?? [])
    .filter(({ node }) => announcing.includes(node))
    .map(answer => {
      const near = answer.neighbors.filter(({ onLink }) => onLink).map(request => request.interface)
      if (routed.includes(answer.node) || near.length === 0) return answer
      // Speakers also describe the interfaces towards their BGP peers, which have nothing to do with this address.
      return {
        ...answer,
        interfaces: answer.interfaces.filter(({ name }) => near.includes(name)),
        clients: answer.clients.filter(path => near.includes(path.interface)),
      }
    })
}

/** The interface of each tested node in the subnet of the address. */
export function interfacesOnLink({ probes }: PathFacts) {
  return (probes?.answers ?? []).flatMap(({ node, neighbors, interfaces }) => {
    const on = neighbors.find(({ onLink }) => onLink)?.interface
    return interfaces.filter(({ name }) => name === on).map(link => ({ ...link, node }))
  })
}

export type NodeReach = Reach & { readonly node: string }

/** The routes of all nodes to `--client`, or else their default routes. */
export function reachOfAll({ probes }: PathFacts): NodeReach[] {
  return (probes?.answers ?? []).flatMap(({ node, reach = [] }) =>
    reach.filter(({ to }) => to !== 'router').map(route => ({ ...route, node })),
  )
}

/** The routes that replies take. Nodes with the return path are left out, because their replies take other routes. */
export function returnRoutes(subject: PathFacts): NodeReach[] {
  const routed = entries(subject).filter(({ hasReturnPath }) => !hasReturnPath)
  return reachOfAll(subject).filter(({ node }) => routed.some(entry => entry.node === node))
}

export function routeText({ gateway, interface: name }: Reach): string {
  return gateway === undefined ? `on ${name}` : `via ${gateway} on ${name}`
}

/** A node whose speaker is silent gets test packets in case it announces. Only the explanation can rule that out. */
export function mayAnnounce(node: string, subject: PathFacts): boolean {
  const isUndecided = subject.explained === undefined && subject.answers.silent.some(speaker => speaker.node === node)
  return isUndecided || announcingNodes(subject).includes(node)
}
