/** The objects that faults create, as YAML. */
import { resourceYaml } from '../framework/workloads/index.ts'

/** A pool that serves only the Services that request it. */
export function pool(name: string, addresses: string, spec: object = {}, metadata: object = {}): string {
  return resourceYaml('IPAddressPool', name, { addresses: [addresses], autoAssign: false, ...spec }, metadata)
}

/** A Service for the Pods of `web`, unless `spec` has another selector. */
export function service(name: string, spec: object = {}, metadata: object = {}): string {
  return document({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, ...metadata },
    spec: { type: 'LoadBalancer', selector: { app: 'web' }, ports: [{ port: 80, targetPort: 8080 }], ...spec },
  })
}

/** A pool, and a Service of the same name that requests it. */
export function poolWithService(name: string, addresses: string, spec: object = {}, metadata: object = {}): string {
  return pool(name, addresses, spec, metadata) + service(name, {}, { annotations: { 'metallb.io/address-pool': name } })
}

export function document(object: object): string {
  return `\n---\n${JSON.stringify(object)}\n---`
}
