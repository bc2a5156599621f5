/** What MetalLB and the router are configured with while nothing is broken. */
import { SERVICE_RANGE6 } from '../../src/lab/index.ts'
import { serviceYaml } from '../framework/lab/harness.ts'

/** A client in the network of the nodes, and one behind the router. */
export const NEAR_CLIENT = '192.168.10.2'
export const FAR_CLIENT = '198.51.100.7'

const pool = (name: string, addresses: string) => `
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: ${name}, namespace: metallb-system }
spec: { addresses: ["${addresses}"], autoAssign: ${name === 'lan'} }
---`

const from = (name: string) => `metadata: { name: ${name}, annotations: { metallb.io/address-pool: ${name} } }`

const ROUTED_NEAR = serviceYaml('routed-near', 'web', 'externalTrafficPolicy: Local').replace(
  'metadata: { name: routed-near }',
  'metadata: { name: routed-near, annotations: { metallb.io/address-pool: routed } }',
)

export const CONFIGURATION = `${pool('lan', '192.168.10.200-192.168.10.230')}
${pool('six', SERVICE_RANGE6)}
${pool('routed', '203.0.113.0/28')}
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: { name: lan, namespace: metallb-system }
spec: { ipAddressPools: [lan, six] }
---
apiVersion: metallb.io/v1beta1
kind: BGPAdvertisement
metadata: { name: routed, namespace: metallb-system }
spec: { ipAddressPools: [routed] }
---
apiVersion: metallb.io/v1beta1
kind: BFDProfile
metadata: { name: slow, namespace: metallb-system }
spec: { receiveInterval: 1000, transmitInterval: 1000, detectMultiplier: 5 }
---
apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata: { name: tor, namespace: metallb-system }
spec: { myASN: 64512, peerASN: 64513, peerAddress: 192.168.10.1, password: secret,
  bfdProfile: slow, connectTime: 1s, holdTime: 9s }
---
${serviceYaml('web', 'web')}
${serviceYaml('near', 'web', 'externalTrafficPolicy: Local')}
${serviceYaml('six', 'web', 'ipFamilies: [IPv6]').replace('metadata: { name: six }', from('six'))}
${serviceYaml('routed', 'web').replace('metadata: { name: routed }', from('routed'))}
${ROUTED_NEAR}
`
