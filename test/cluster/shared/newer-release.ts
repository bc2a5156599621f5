/** Imitates a later release, whose CRDs have more fields. */
import { apply, kubectl } from '../../framework/kubernetes/cluster.ts'
import { until } from '../../framework/until.ts'

/** `parent` is a path in the schema of the spec. */
export async function addField(crd: string, parent: string, name: string, value: object): Promise<void> {
  const path = `/spec/versions/0/schema/openAPIV3Schema/properties/spec${parent}/properties/${name}`
  await kubectl('patch', 'crd', crd, '--type=json', '-p', JSON.stringify([{ op: 'add', path, value }]))
}

/** The API server uses a changed CRD after a moment. */
export const store = (object: object): Promise<unknown> =>
  until(() => apply(JSON.stringify(object)).catch(() => false), 'the new field')
