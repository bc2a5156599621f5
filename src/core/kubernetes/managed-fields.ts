/** The API server's record of who has written which fields of an object. */
import type { KubeObject } from './object.ts'

export type FieldSet = { readonly [field: string]: FieldSet }

export interface ManagedFields {
  readonly manager?: string
  readonly operation?: string
  readonly subresource?: string
  /** When this manager last changed the object. RFC 3339. */
  readonly time?: string
  readonly fieldsV1?: FieldSet
}

export const managedFieldsOf = ({ metadata }: KubeObject): ManagedFields[] =>
  (metadata as { managedFields?: ManagedFields[] }).managedFields ?? []
