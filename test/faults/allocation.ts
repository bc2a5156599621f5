/** Services that get no address. */
import { poolYaml, serviceYaml } from '../framework/workloads/index.ts'
import type { Fault } from './fault.ts'
import { atOnce, isRefused } from './symptoms.ts'

const annotated = (name: string, annotations: string, spec = '') =>
  serviceYaml(name, 'web', spec, `annotations: { ${annotations} }`)

export const ALLOCATION: readonly Fault[] = [
  {
    name: 'the requested address is in no pool',
    shows: isRefused,
    provoke: scene => scene.create(annotated('outside', 'metallb.io/loadBalancerIPs: 198.51.100.9')),
    service: 'outside',
    phase: 'allocation',
    says: /198\.51\.100\.9.*(no pool|not allowed)/,
  },
  {
    name: 'the requested address belongs to another Service',
    shows: isRefused,
    provoke: async scene =>
      scene.create(annotated('second', `metallb.io/loadBalancerIPs: ${await scene.addressOf('web')}`)),
    service: 'second',
    phase: 'allocation',
    says: /default\/web/,
  },
  {
    name: 'two Services share an address and want the same port',
    shows: isRefused,
    provoke: scene => {
      const shared = 'metallb.io/allow-shared-ip: one, metallb.io/loadBalancerIPs: 192.168.10.229'
      return scene.create(annotated('share-1', shared) + annotated('share-2', shared))
    },
    service: 'share-2',
    phase: 'allocation',
    says: /port/,
  },
  {
    name: 'no pool has IPv6 addresses for everybody',
    shows: isRefused,
    provoke: scene => scene.service('no-six', 'web', 'ipFamilies: [IPv6]'),
    service: 'no-six',
    phase: 'allocation',
    says: /autoAssign|no IPv6/,
  },
  {
    name: 'the pool lacks a family that the Service requires',
    shows: isRefused,
    provoke: scene =>
      scene.create(annotated('dual', 'metallb.io/address-pool: lan', 'ipFamilyPolicy: RequireDualStack')),
    service: 'dual',
    phase: 'allocation',
    says: /has no ipv6 addresses/,
  },
  {
    name: 'the pool in the annotation does not exist',
    shows: isRefused,
    provoke: scene => scene.create(annotated('typo', 'metallb.io/address-pool: lann')),
    service: 'typo',
    phase: 'allocation',
    says: /lann/,
  },
  {
    name: 'the pool is used up',
    shows: isRefused,
    provoke: scene =>
      scene.create(
        poolYaml('tiny', '192.168.10.240/32', 'autoAssign: false') +
          annotated('first', 'metallb.io/address-pool: tiny') +
          annotated('late', 'metallb.io/address-pool: tiny'),
      ),
    service: 'late',
    phase: 'allocation',
    says: /exhausted|no free/,
  },
  {
    name: 'the pool serves another namespace',
    shows: isRefused,
    provoke: scene =>
      scene.create(
        poolYaml('theirs', '192.168.10.241/32', 'serviceAllocation: { namespaces: [shop] }') +
          annotated('stranger', 'metallb.io/address-pool: theirs'),
      ),
    service: 'stranger',
    phase: 'allocation',
    says: /namespace/,
  },
  {
    name: 'the Service is for another load balancer',
    shows: atOnce,
    provoke: scene => scene.service('classy', 'web', 'loadBalancerClass: example.com/other'),
    service: 'classy',
    phase: 'allocation',
    says: /example\.com\/other/,
  },
  {
    name: 'the Service is of type ClusterIP',
    shows: atOnce,
    provoke: scene => scene.create(annotated('inner', '').replace('type: LoadBalancer', 'type: ClusterIP')),
    service: 'inner',
    phase: 'allocation',
    says: /type ClusterIP/,
  },
  {
    name: 'the requested address is no address',
    shows: isRefused,
    provoke: scene => scene.create(annotated('garbled', 'metallb.io/loadBalancerIPs: 192.168.10.2O1')),
    service: 'garbled',
    phase: 'allocation',
    says: /192\.168\.10\.2O1/,
  },
]
