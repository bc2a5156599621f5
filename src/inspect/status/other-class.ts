/** Services that MetalLB ignores because of their `loadBalancerClass`, and that no other load balancer serves. */
import { parseService } from '../../api/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import { rangeContains } from '../../core/ip/index.ts'
import { handlesClass, type Service } from '../../core/kubernetes/service.ts'
import { recordOf } from '../../core/kubernetes/service-records.ts'
import { CLASS_ADVICE } from '../diagnose/index.ts'
import { type ExplainOptions, otherClass } from '../explain/index.ts'
import { type Cluster, lbClassOf, parsedConfig } from '../source/index.ts'
import { isSelected, type Observed } from './observed.ts'
import type { Found } from './problem-row.ts'

export function classProblems({ cluster, selection }: Observed, options: ExplainOptions): Found[] {
  const lbClass = options.lbClass ?? lbClassOf('controller', cluster.pods)
  if (lbClass === undefined) return []
  const ignored = cluster.services
    .filter(({ spec }) => spec?.type === 'LoadBalancer' && !handlesClass(spec, lbClass))
    .map(parseService)
  return [...groupBy(ignored, service => service.loadBalancerClass).values()]
    .flatMap(sameClass => unservedAmong(sameClass, cluster))
    .filter(service => isSelected(service, selection))
    .map(service => {
      const hasAddress = isAssigned(service)
      const symptom = hasAddress ? 'MetalLB no longer announces the Service' : 'the Service has no address'
      return {
        // Another load balancer may still be working on its first Service.
        status: hasAddress || namesMetalLb(service) ? 'fail' : 'warn',
        part: 'services',
        code: 'notOurService',
        summary: `${symptom}: ${otherClass(service, lbClass)}`,
        fix: CLASS_ADVICE,
        services: [service.key],
      }
    })
}

/** If another load balancer has assigned an address in the class, the pending Services are its own too. */
function unservedAmong(sameClass: readonly Service[], cluster: Cluster): readonly Service[] {
  const abandoned = sameClass.filter(service => hasOurAddress(service, cluster))
  const isClassServed = sameClass.filter(isAssigned).length > abandoned.length
  return isClassServed ? abandoned : sameClass
}

function isAssigned({ ingress }: Service): boolean {
  return ingress.length > 0
}

/** The record of the pool alone may be left over from before a move to another load balancer. */
function hasOurAddress(service: Service, { snapshot }: Cluster): boolean {
  const poolName = recordOf(service, 'pool')
  const parsed = parsedConfig(snapshot)
  if (poolName === undefined || 'problems' in parsed) return false
  const { ranges = [] } = parsed.config.pools.find(({ name }) => name === poolName) ?? {}
  return service.ingress.some(({ address }) => address && ranges.some(range => rangeContains(range, address)))
}

function namesMetalLb({ loadBalancerClass = '', annotations }: Service): boolean {
  return [loadBalancerClass, ...Object.keys(annotations)].some(name => /metallb/i.test(name))
}
