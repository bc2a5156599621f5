/** Kubernetes objects of a small cluster, as input for `clusterOf` in inspect/explain. */
import type { KubeObject } from '../../core/kubernetes/object.ts'

export const object = (
  apiVersion: string,
  kind: string,
  metadata: KubeObject['metadata'],
  rest: object = {},
): KubeObject => ({ apiVersion, kind, metadata, ...rest }) as KubeObject
export const pool = (name: string, addresses: string[]) =>
  object('metallb.io/v1beta1', 'IPAddressPool', { name }, { spec: { addresses } })
export const node = (name: string) => object('v1', 'Node', { name })
export const advertisement = object('metallb.io/v1beta1', 'L2Advertisement', { name: 'all' })
export const slice = (service: string, nodeName: string) =>
  object(
    'discovery.k8s.io/v1',
    'EndpointSlice',
    { name: `${service}-1`, labels: { 'kubernetes.io/service-name': service } },
    { endpoints: [{ addresses: ['10.0.0.1'], nodeName }] },
  )
export const service = (name: string, ip?: string, spec: object = {}) =>
  object(
    'v1',
    'Service',
    { name },
    {
      spec: { type: 'LoadBalancer', clusterIPs: ['10.96.0.1'], ports: [{ port: 80 }], ...spec },
      status: ip === undefined ? {} : { loadBalancer: { ingress: [{ ip }] } },
    },
  )
/** The Pod of the controller or of a speaker; by default it is running. */
export const pod = (component: string, name: string, status: object = { phase: 'Running' }, spec: object = {}) =>
  object('v1', 'Pod', { name, namespace: 'metallb-system', labels: { component } }, { spec, status })
export const speakerPod = (nodeName: string, phase = 'Running', conditions: object[] = []) =>
  pod('speaker', `speaker-${nodeName}`, { phase, conditions }, { nodeName })
/** What a speaker writes while it announces a Service of the default namespace. */
export const announcement = (kind: 'ServiceL2Status' | 'ServiceBGPStatus', serviceName: string, node: string) =>
  object(
    'metallb.io/v1beta1',
    kind,
    { name: `${serviceName}-${node}` },
    { status: { node, serviceName, serviceNamespace: 'default' } },
  )
export const peer = (name: string, spec: object = { myASN: 64512, peerASN: 64513, peerAddress: '192.0.2.1' }) =>
  object('metallb.io/v1beta2', 'BGPPeer', { name }, { spec })
export const withMetadata = (one: KubeObject, metadata: Partial<KubeObject['metadata']>): KubeObject => ({
  ...one,
  metadata: { ...one.metadata, ...metadata },
})
