/** MetalLB's own objects. `spec` and `metadata` are further fields. */
import { SERVICE_RANGE, SERVICE_RANGE6 } from '../../../src/lab/index.ts'
import { type Fields, mapping } from './fields.ts'

type Addresses = string | readonly string[]

/** The namespace is metallb-system. */
export function resourceYaml(kind: string, name: string, spec: Fields = '', metadata: Fields = ''): string {
  return `
apiVersion: metallb.io/${kind === 'BGPPeer' ? 'v1beta2' : 'v1beta1'}
kind: ${kind}
metadata: ${mapping(`name: ${name}, namespace: metallb-system`, metadata)}
${spec && `spec: ${mapping(spec)}\n`}---`
}

export function poolYaml(name: string, addresses: Addresses, spec = '', metadata: Fields = ''): string {
  const fields = [`addresses: ${JSON.stringify([addresses].flat())}`, spec]
  return resourceYaml('IPAddressPool', name, fields.filter(Boolean).join(', '), metadata)
}

/** A pool, and an L2Advertisement of the same name for it. */
export function layer2Yaml(name: string, addresses: Addresses, poolSpec = ''): string {
  return poolYaml(name, addresses, poolSpec) + resourceYaml('L2Advertisement', name, `ipAddressPools: [${name}]`)
}

/** A pool, and a BGPAdvertisement of the same name for it. */
export function bgpYaml(name: string, addresses: Addresses, poolSpec = ''): string {
  return poolYaml(name, addresses, poolSpec) + resourceYaml('BGPAdvertisement', name, `ipAddressPools: [${name}]`)
}

/** A BGPPeer with the AS numbers of the guides. */
export function peerYaml(name: string, address: string, spec = '', metadata: Fields = ''): string {
  const fields = [`myASN: 64512, peerASN: 64513, peerAddress: '${address}'`, spec]
  return resourceYaml('BGPPeer', name, fields.filter(Boolean).join(', '), metadata)
}

/** The Secret for the `passwordSecret` of a BGPPeer. */
export function passwordYaml(name: string, password: string): string {
  return `
apiVersion: v1
kind: Secret
metadata: { name: ${name}, namespace: metallb-system }
type: kubernetes.io/basic-auth
stringData: { password: ${password} }
---`
}

/** The metadata of a pool that refuses to take addresses from Services. */
export const PROTECTED = 'labels: { metallb.io/protected: "true" }'

export const LAYER_2 = layer2Yaml('lan', SERVICE_RANGE)
export const POOL_SIX = layer2Yaml('six', SERVICE_RANGE6)
/** Announces every pool. */
export const ALL_BY_LAYER_2 = resourceYaml('L2Advertisement', 'lan')
