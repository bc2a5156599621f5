/** What MetalLB and the router are configured with while nothing is broken. */
import { SERVICE_RANGE6 } from '../../src/lab/index.ts'
import { bgpYaml, fromPool, peerYaml, poolYaml, resourceYaml, serviceYaml } from '../framework/workloads/index.ts'

/** A client in the network of the nodes, and one behind the router. */
export const NEAR_CLIENT = '192.168.10.2'
export const FAR_CLIENT = '198.51.100.7'

export const CONFIGURATION = [
  poolYaml('lan', '192.168.10.200-192.168.10.230', 'autoAssign: true'),
  poolYaml('six', SERVICE_RANGE6, 'autoAssign: false'),
  resourceYaml('L2Advertisement', 'lan', 'ipAddressPools: [lan, six]'),
  bgpYaml('routed', '203.0.113.0/28', 'autoAssign: false'),
  resourceYaml('BFDProfile', 'slow', 'receiveInterval: 1000, transmitInterval: 1000, detectMultiplier: 5'),
  peerYaml('tor', '192.168.10.1', 'password: secret, bfdProfile: slow, connectTime: 1s, holdTime: 9s'),
  serviceYaml('web', 'web'),
  serviceYaml('near', 'web', 'externalTrafficPolicy: Local'),
  serviceYaml('six', 'web', 'ipFamilies: [IPv6]', fromPool('six')),
  serviceYaml('routed', 'web', '', fromPool('routed')),
  serviceYaml('routed-near', 'web', 'externalTrafficPolicy: Local', fromPool('routed')),
].join('')
