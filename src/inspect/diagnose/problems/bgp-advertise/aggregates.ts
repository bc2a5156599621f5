/** Routes that cover more than the Service's address. */
import { parseEndpoints, parseService } from '../../../../api/index.ts'
import { parsePrefix, prefixRange, rangeContains } from '../../../../core/ip/index.ts'
import { shortList } from '../../../../core/text/words.ts'
import { adviceAgainst } from '../../causes/advice.ts'
import { type ServiceSubject, slicesOf } from '../../facts.ts'
import { fail, warn } from '../../finding.ts'
import { defineProblems } from '../../problem.ts'

export const AGGREGATES = defineProblems([
  {
    code: 'aggregateWithLocalPolicy',
    check: 'aggregate',
    seen:
      'with `externalTrafficPolicy: Local` routers get only an aggregate, ' +
      'which nodes without an endpoint may send too',
    affects: ['router', 'client'],
    service(subject) {
      const nodes = subject.explained?.bgp.nodes ?? []
      const own = nodes.find(({ warnings }) => warnings.some(({ code }) => code === 'aggregateWithLocalPolicy'))
      if (own === undefined) return undefined
      const { object } = own.warnings.find(({ code }) => code === 'aggregateWithLocalPolicy')!
      const fix =
        `remove aggregationLength from BGPAdvertisement ${object?.name}, ` +
        `or ${adviceAgainst('aggregateWithLocalPolicy')}`
      const details = { reason: 'aggregateWithLocalPolicy', fix }
      const aggregate = `the aggregate ${own.prefixes.join(', ')}`
      const without = nodes
        .filter(({ reasons }) => reasons.every(({ code }) => code === 'noLocalEndpoints'))
        .map(({ node }) => node)
      const [rival] = rivalsOn(without, own.prefixes, subject)
      if (rival === undefined)
        return warn(`routers get only ${aggregate}`, {
          cause: 'another Service in it would draw traffic to other nodes',
          ...details,
        })
      return fail(
        `Service ${rival.key} draws the traffic for ${aggregate} to ` +
          `${shortList(rival.nodes)}, where this Service has no endpoint`,
        details,
      )
    },
  },
])

/** Other Services within the prefixes, each with those of `nodes` that have a reason to advertise it. */
function rivalsOn(nodes: readonly string[], prefixes: readonly string[], { cluster }: ServiceSubject) {
  const ranges = prefixes.flatMap(text => parsePrefix(text) ?? []).map(prefixRange)
  return cluster.services
    .map(parseService)
    .filter(({ ingress }) => ingress.some(({ address }) => address && ranges.some(one => rangeContains(one, address))))
    .map(({ key, localTrafficPolicy }) => {
      const serving = slicesOf({ key, cluster })
        .flatMap(parseEndpoints)
        .filter(({ canServe }) => canServe)
      return { key, nodes: nodes.filter(node => serving.some(one => !localTrafficPolicy || one.nodeName === node)) }
    })
    .filter(rival => rival.nodes.length > 0)
}
