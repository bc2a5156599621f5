/** Objects as people write them into files, without the API server's defaults. One seed gives the same objects. */
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import { variantService } from '../../../src/testing/kubernetes/service-variants.ts'
import { FakeRandom } from '../../../src/testing/system/fake-random.ts'

export const NODE_LABELS = { rack: 'a', zone: 'east' }
export const NAMESPACES: readonly KubeObject[] = [
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop', labels: { team: 'sales' } } },
  { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'mail' } },
]
export const SMALL_POOL = ours('IPAddressPool', 'small', { addresses: ['192.0.2.10/31'] })

type Pick = <T>(...choices: T[]) => T
type Written = KubeObject & { readonly spec: object }

/** The configuration, and then the Services in the order in which the controller would serve them. */
export function seededObjects(seed: number): KubeObject[] {
  const pick = pickerOf(seed)
  return [
    ...[1, 2, 3].map(index => pool(index, pick)),
    ...[1, 2].map(index => advertisement(index, pick)),
    ...[1, 2].map(index => peer(index, pick)),
    service(1, pick, { 'metallb.io/loadBalancerIPs': pick('192.0.2.11', '2001:db8::11', '192.0.2.11,2001:db8::11') }),
    service(2, pick, { 'metallb.io/address-pool': pick('pool1', 'pool2', 'pool3') }),
    ...[3, 4, 5].map(index => service(index, pick, {})),
  ]
}

/** Services that compete for two addresses, in the order in which the controller would serve them. */
export function competingObjects(seed: number): KubeObject[] {
  const pick = pickerOf(seed)
  const services = [1, 2, 3, 4, 5].map(index => {
    const annotations = {
      'metallb.io/loadBalancerIPs': index <= 3 ? pick('192.0.2.10', '192.0.2.11') : undefined,
      'metallb.io/allow-shared-ip': pick(undefined, 'a', 'a', 'b'),
    }
    const spec = {
      ports: [{ port: pick(53, 80), protocol: pick(undefined, 'UDP') }],
      selector: { app: pick('dns', 'web') },
      externalTrafficPolicy: pick(undefined, undefined, 'Local'),
    }
    return variantService(spec, { name: `service${index}`, namespace: pick('shop', 'mail'), annotations })
  })
  return [SMALL_POOL, ...services]
}

export function pickerOf(seed: number): Pick {
  const random = new FakeRandom(seed)
  return (...choices) => choices[Math.floor(random.next() * choices.length)]!
}

function ours(kind: string, name: string, spec: object, version = 'v1beta1'): Written {
  return { apiVersion: `metallb.io/${version}`, kind, metadata: { name, namespace: 'metallb-system' }, spec }
}

function rarely(pick: Pick): boolean {
  return pick(true, ...Array(40).fill(false))
}

function pool(index: number, pick: Pick): Written {
  const ipv4 = rarely(pick) ? '192.0.2.0/24' : `192.0.2.${index}0-192.0.2.${index}2`
  const ipv6 = `2001:db8::${index}0-2001:db8::${index}2`
  return ours('IPAddressPool', `pool${index}`, {
    addresses: pick([ipv4], [ipv6], [ipv4, ipv6], [ipv4, ipv6]),
    autoAssign: pick(undefined, undefined, true, false),
    serviceAllocation: pick<object | undefined>(
      undefined,
      undefined,
      { priority: index, namespaces: ['mail'] },
      { priority: index, namespaceSelectors: [{ matchLabels: { team: 'sales' } }] },
      {
        priority: index,
        namespaceSelectors: [{ matchLabels: { 'kubernetes.io/metadata.name': pick('shop', 'mail') } }],
      },
    ),
  })
}

function nodeSelectors(pick: Pick): object[] | undefined {
  return pick<object[] | undefined>(
    undefined,
    [{ matchLabels: { rack: 'a' } }],
    [{ matchLabels: { rack: 'b' } }],
    [{ matchLabels: { zone: 'east' } }],
    [{ matchExpressions: [{ key: 'rack', operator: 'NotIn', values: ['a'] }] }],
  )
}

function advertisement(index: number, pick: Pick): Written {
  return ours('BGPAdvertisement', `advertisement${index}`, {
    localPref: pick(undefined, 100),
    ipAddressPools: pick(undefined, ['pool1'], ['pool2']),
    aggregationLength: rarely(pick) ? 8 : undefined,
    nodeSelectors: nodeSelectors(pick),
  })
}

function peer(index: number, pick: Pick): Written {
  const spec = {
    myASN: rarely(pick) ? 65001.1 : 64512,
    peerASN: 64513,
    peerAddress: `198.51.100.${pick(1, index, index)}`,
    routerID: pick(undefined, undefined, '198.51.100.9'),
    nodeSelectors: nodeSelectors(pick),
  }
  return ours('BGPPeer', `peer${index}`, spec, 'v1beta2')
}

function service(index: number, pick: Pick, annotations: Record<string, string>): Written {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: `service${index}`, namespace: pick('shop', 'mail'), annotations },
    spec: {
      type: 'LoadBalancer',
      ports: [{ port: 80 }],
      ipFamilyPolicy: pick(undefined, 'PreferDualStack', 'RequireDualStack'),
      ipFamilies: rarely(pick) ? ['IPv6', 'IPv4'] : pick(undefined, undefined, ['IPv4'], ['IPv6']),
    },
  }
}
