/** metallb.io/v1beta1 ServiceL2Status: the node that announces a Service by layer 2. */
import type { KubeObject, ResourceType } from '../core/kubernetes/object.ts'
import { crdVersion, defineCrd, IMMUTABLE, list, record, text } from './schema.ts'

export interface ServiceL2StatusResource extends KubeObject {
  spec?: Record<string, never>
  status?: {
    node?: string
    serviceName?: string
    serviceNamespace?: string
    /** Absent if all interfaces are used. */
    interfaces?: { name: string }[]
  }
}

/** The node answers in place of one whose speaker is absent, whose agent is silent, or that it cannot reach. */
export const INTERIM_OWNER_LABEL = 'metallb.io/interim-owner'

export const serviceL2Statuses: ResourceType<ServiceL2StatusResource> = {
  group: 'metallb.io',
  version: 'v1beta1',
  kind: 'ServiceL2Status',
  plural: 'servicel2statuses',
  namespaced: true,
}

const status = record(
  {
    interfaces: list(
      record({ name: text('Name of the interface.') }, 'An interface.'),
      'Interfaces the address is announced from; absent when all are used.',
    ),
    node: text('The node that answers for the service.', IMMUTABLE),
    serviceName: text('Name of the service.', IMMUTABLE),
    serviceNamespace: text('Namespace of the service.', IMMUTABLE),
  },
  'Who announces the service; written by the speaker.',
)

export const serviceL2StatusCrd = defineCrd(serviceL2Statuses, [
  crdVersion('v1beta1', true, {
    description: 'Names the node that announces a service in layer 2 mode.',
    properties: { spec: { type: 'object', description: 'Not used.' }, status },
    columns: [
      { name: 'Allocated Node', type: 'string', jsonPath: '.status.node' },
      { name: 'Service Name', type: 'string', jsonPath: '.status.serviceName' },
      { name: 'Service Namespace', type: 'string', jsonPath: '.status.serviceNamespace' },
    ],
  }),
])
