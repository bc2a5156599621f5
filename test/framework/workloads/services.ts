import { type Fields, mapping } from './fields.ts'

/** A Service of type LoadBalancer for the Pods with the label `app`. `spec` and `metadata` are further fields. */
export function serviceYaml(name: string, app: string, spec: Fields = '', metadata: Fields = ''): string {
  return `
apiVersion: v1
kind: Service
metadata: ${mapping(`name: ${name}`, metadata)}
spec: ${mapping(`type: LoadBalancer, selector: { app: ${app} }, ports: [{ port: 80, targetPort: 8080 }]`, spec)}
---`
}

/** The metadata with which a Service requests a pool. */
export function fromPool(name: string): string {
  return `annotations: { metallb.io/address-pool: ${name} }`
}
