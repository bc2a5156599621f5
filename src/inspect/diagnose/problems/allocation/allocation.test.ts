import { aboutService, HIDDEN, IP, OVERLAPPING, testPhase } from '../../../../testing/inspect/diagnosis.ts'
import { object, pool, service, withMetadata } from '../../../../testing/kubernetes/cluster-objects.ts'

const waiting = { service: service('web') }
const manual = (name: string, index: number) =>
  [
    name,
    object(
      'metallb.io/v1beta1',
      'IPAddressPool',
      { name },
      { spec: { addresses: [`10.1.${index}.0/24`], autoAssign: false } },
    ),
  ] as const

function sharing(name: string, port: number, ip?: string) {
  const spec = { externalTrafficPolicy: 'Local', loadBalancerIP: IP, selector: { app: name }, ports: [{ port }] }
  const { metadata, ...rest } = service(name, ip, spec)
  return { ...rest, metadata: { ...metadata, annotations: { 'metallb.io/allow-shared-ip': 'key' } } }
}

testPhase('allocation', [
  ['it has an address', () => aboutService(), /^pass address: .*192\.0\.2\.10.*blue/],
  [
    'its pool was deleted',
    () => {
      const annotations = { 'metallb.io/ip-allocated-from-pool': 'gone' }
      return aboutService({ objects: { service: withMetadata(service('web', '10.9.0.1'), { annotations }) } })
    },
    /^fail address #waitingForPool: pool gone is missing: the service keeps 10.9.0.1 if it returns/,
    /create the pool again/,
  ],
  ['the pools are denied', () => aboutService(HIDDEN), 'pass address: its status shows 192.0.2.10'],
  [
    'the configuration is not valid',
    () => aboutService({ objects: OVERLAPPING }),
    'pass address: its status shows 192.0.2.10',
  ],
  [
    'it waits, and the configuration is not valid',
    () => aboutService({ objects: { ...OVERLAPPING, ...waiting } }),
    'unknown address: the Service has no address, and no valid configuration says whether it could have one',
  ],
  [
    'the pool is full',
    () => aboutService({ objects: { ...waiting, pool: pool('blue', [`${IP}/32`]), older: service('old', IP) } }),
    /^fail address #poolFull: IPAddressPool blue gives the Service no address: it is exhausted \(.*\)$/,
    '- no available IPs',
    /^- IPAddressPool \S+blue: exhausted/,
    'next: add addresses to spec.addresses of IPAddressPool blue, or delete a Service that has one: ' +
      'metallbctl get addresses lists them',
  ],
  [
    'it would share an address with a Service of other Pods, and both have the policy Local',
    () => aboutService({ objects: { service: sharing('web', 80), older: sharing('old', 53, IP) } }),
    /^fail address #backendsDiffer/,
    /^- can't change sharing key/,
    /^- Service default.old/,
    /^next: set spec.externalTrafficPolicy to Cluster in both this Service and old, .* same selector, unless the pool /,
  ],
  [
    'it is of another type',
    () => aboutService({ objects: { service: service('web', undefined, { type: 'ClusterIP' }) } }),
    'fail address #notLoadBalancer: the Service has no address: it is of type ClusterIP, not LoadBalancer',
    'next: set spec.type of the Service to LoadBalancer',
  ],
  [
    'it is of another class',
    () => aboutService({ objects: { service: service('web', undefined, { loadBalancerClass: 'other' }) } }),
    /^fail address #otherLoadBalancerClass: .* no controller of this MetalLB handles class "other"/,
    /^next: let spec.loadBalancerClass of the Service equal --lb-class/,
  ],
  [
    'the sentence names one pool, the evidence the others',
    () => aboutService({ objects: { ...waiting, ...Object.fromEntries(['pool', 'q', 'r', 's'].map(manual)) } }),
    'fail address #autoAssignOff: IPAddressPool pool gives the Service no address: its spec.autoAssign is false',
    '- no available IPs',
    /^- IPAddressPool \S+pool /,
    /^- IPAddressPool \S+q /,
    /^- IPAddressPool \S+r /,
    /^- IPAddressPool \S+s /,
    'next: annotate the Service with metallb.io/address-pool: pool, or change spec.autoAssign',
  ],
])
