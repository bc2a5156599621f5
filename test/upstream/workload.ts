/** The configuration, Pods and Services of each installation. */
import { hash } from 'node:crypto'
import { plan } from '../framework/kubernetes/cluster.ts'
import {
  applicationYaml,
  ECHO_CONTAINER,
  ECHO_SCRIPT,
  nameScript,
  runsScript,
  spreadServers,
  traefikYaml,
  WEB_CONTAINER,
} from '../framework/workloads/index.ts'
import { classOf, namespaceOf, portOf } from './installations.ts'
import {
  HOLD_TIME_SECONDS,
  INSTALLATIONS,
  type Installation,
  POLICIES,
  type Protocol,
  type Service,
} from './results.ts'

export const WORKLOAD_NAMESPACE = 'metallb-workload'
export const ASN = { nodes: 64512, router: 64513 }
export const bgpPortOf = (installation: Installation): number => portOf(installation, 179)

/** Pods that start in turn would favour one installation. Only `ha` has its own, since it marks them as not ready. */
const appOf = (installation: Installation) => (installation === 'ha' ? 'ha' : 'common')

const POOL_SIZE = 30
const PREFIXES: Record<Protocol, string[]> = {
  layer2: ['192.168.10.', 'fd00:192:168:10::'],
  bgp: ['203.0.113.', '2001:db8:113::'],
}
/** The port on which a Pod answers TCP and UDP with the name of its node. */
const NAME_PORT = 8081
/** As a web server does, the echo server closes a connection on request. */
const CLOSING_ECHO_SCRIPT = `${ECHO_SCRIPT}
  .on('connection', socket => socket.on('data', data => data.includes('Connection: close') && socket.end()))`
const CONTAINER = {
  ...ECHO_CONTAINER,
  ...runsScript(`process.on('SIGTERM', () => process.exit()); ${CLOSING_ECHO_SCRIPT}; ${nameScript(NAME_PORT)}`),
  env: WEB_CONTAINER.env,
  readinessProbe: undefined,
  lifecycle: { preStop: { sleep: { seconds: 3 } } },
}

/** The addresses of a pool, as pairs of IPv4 and IPv6. Upstream's native BGP has no IPv6. */
function poolOf({ installation, protocol }: Service): string[][] {
  const families = installation === 'upstream' && protocol === 'bgp' ? 1 : 2
  const prefixes = PREFIXES[protocol].slice(0, families)
  const first = 100 + POOL_SIZE * INSTALLATIONS.indexOf(installation)
  return Array.from({ length: POOL_SIZE }, (_, i) => prefixes.map(prefix => prefix + (first + i)))
}

/** The node that announces the Service, if the event hits `node`. Each of two other nodes gets one policy. */
export function ownerOf({ isOnOtherNode, policy }: Service, node: string): string {
  if (!isOnOtherNode) return node
  return plan.nodes.filter(({ name }) => name !== node)[POLICIES.indexOf(policy)]!.name
}

/** The Service's addresses, if the event hits `node`. */
export function addressesOf(service: Service, node: string): string[] {
  return addressesWonBy(ownerOf(service, node), service)[POLICIES.indexOf(service.policy)]!
}

/** With policy Local there is no such address, because a node has only one Pod to choose. */
export function affinityAddressOf(service: Service, node: string): string | undefined {
  if (!service.hasFlows || service.policy === 'Local') return undefined
  return addressesWonBy(ownerOf(service, node), service)[POLICIES.length]![0]
}

/** Addresses for which the node wins the layer 2 election, so that an event on it hits all installations alike. */
function addressesWonBy(node: string, service: Service): string[][] {
  const wins = (address: string) => {
    const rankOf = (name: string) => hash('sha256', `${name}#${address}`)
    return plan.nodes.every(({ name }) => rankOf(node) <= rankOf(name))
  }
  return poolOf(service).filter(([ipv4]) => wins(ipv4!))
}

/** The Services for an event that hits this node, and all that they need. */
export function workload(services: readonly Service[], node: string): string {
  const objects = services.flatMap(service => [
    podsOf(service),
    advertisedPool(service),
    ...(service.protocol === 'bgp' ? [peer(service.installation)] : []),
    ...loadBalancers(service, node),
  ])
  const namespace = `{ apiVersion: v1, kind: Namespace, metadata: { name: ${WORKLOAD_NAMESPACE} } }`
  return [namespace, ...new Set(objects)].join('\n---')
}

function podsOf({ installation, isIngress }: Service): string {
  const app = appOf(installation)
  const namespace = WORKLOAD_NAMESPACE
  if (!isIngress) return spreadServers(app, CONTAINER, { replicas: plan.nodes.length, namespace })
  const options = { namespace, ingressClass: app }
  // `ha` covers the back ends of all Ingresses, and would otherwise help the other two.
  const isExempt = installation !== 'ha'
  return traefikYaml(app, options) + applicationYaml(`${app}-backend`, { ...options, path: '/', isExempt })
}

function advertisedPool(service: Service): string {
  const { installation, protocol } = service
  const pool = poolOf(service)
  const ranges = pool[0]!.map((first, family) => `${first}-${pool.at(-1)![family]}`)
  return `
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: ${protocol}, namespace: ${namespaceOf(installation)} }
spec: { addresses: ${JSON.stringify(ranges)} }
---
apiVersion: metallb.io/v1beta1
kind: ${protocol === 'bgp' ? 'BGPAdvertisement' : 'L2Advertisement'}
metadata: { name: ${protocol}, namespace: ${namespaceOf(installation)} }
spec: { ipAddressPools: [${protocol}] }`
}

function peer(installation: Installation): string {
  return `
apiVersion: metallb.io/v1beta2
kind: BGPPeer
metadata: { name: router, namespace: ${namespaceOf(installation)} }
spec:
  myASN: ${ASN.nodes}
  peerASN: ${ASN.router}
  peerAddress: ${plan.router.address}
  peerPort: ${bgpPortOf(installation)}
  holdTime: ${HOLD_TIME_SECONDS}s
  dualStackAddressFamily: ${installation !== 'upstream'}`
}

function loadBalancers(service: Service, node: string): string[] {
  const ports = [{ name: 'tcp', protocol: 'TCP', port: 80, targetPort: service.isIngress ? 'web' : 8080 }]
  if (service.hasFlows) ports.push({ name: 'udp', protocol: 'UDP', port: 80, targetPort: NAME_PORT })
  const main = loadBalancer(service, addressesOf(service, node), ports, 'None')
  const address = affinityAddressOf(service, node)
  if (address === undefined) return [main]
  return [main, loadBalancer(service, [address], [{ port: 80, targetPort: NAME_PORT }], 'ClientIP')]
}

function loadBalancer(
  { installation, protocol, policy, isOnOtherNode }: Service,
  addresses: readonly string[],
  ports: readonly object[],
  affinity: 'None' | 'ClientIP',
): string {
  const name = [installation, protocol, policy, isOnOtherNode && 'other', affinity === 'ClientIP' && 'affinity']
  return `
apiVersion: v1
kind: Service
metadata:
  name: ${name.filter(Boolean).join('-').toLowerCase()}
  namespace: ${WORKLOAD_NAMESPACE}
  annotations: { metallb.io/loadBalancerIPs: '${addresses.join()}' }
spec:
  type: LoadBalancer
  loadBalancerClass: ${classOf(installation)}
  ipFamilyPolicy: ${addresses.length === 2 ? 'RequireDualStack' : 'SingleStack'}
  externalTrafficPolicy: ${policy}
  selector: { app: ${appOf(installation)} }
  sessionAffinity: ${affinity}
  ports: ${JSON.stringify(ports)}`
}
