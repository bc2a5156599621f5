/**
 * What the controller remembers about a Service. Each record is a condition, with the value as its message, because the
 * status survives `kubectl replace` and tools that reset annotations. An annotation holds a copy.
 */
import {
  FORMER_IPS_ANNOTATION,
  LAST_IPS_ANNOTATION,
  OWNER_ANNOTATION,
  POOL_ANNOTATION,
  type RecordName,
  type Service,
} from './service.ts'

export const RECORDS: Readonly<Record<RecordName, { readonly condition: string; readonly annotation: string }>> = {
  pool: { condition: 'metallb.io/AllocatedFromPool', annotation: POOL_ANNOTATION },
  lastIps: { condition: 'metallb.io/LastAddresses', annotation: LAST_IPS_ANNOTATION },
  formerIps: { condition: 'metallb.io/FormerAddresses', annotation: FORMER_IPS_ANNOTATION },
  layer2Owner: { condition: 'metallb.io/Layer2Owner', annotation: OWNER_ANNOTATION },
}

export const RECORD_NAMES = Object.keys(RECORDS) as readonly RecordName[]

export type ServiceRecords = Pick<Service, 'annotations' | 'records'>

/** The annotation counts only if the status has no record, as in a backup. */
export function recordOf(service: ServiceRecords, name: RecordName): string | undefined {
  if (name === 'layer2Owner' && isOwnerReleased(service)) return undefined
  return service.records?.[name]?.value ?? copyOf(service, name)
}

export function copyOf({ annotations }: ServiceRecords, name: RecordName): string | undefined {
  return annotations[RECORDS[name].annotation]
}

/**
 * Administrators remove the annotation of the layer 2 owner to spread addresses again. A tool that resets annotations
 * removes that of the last addresses too, and does not mean to move anything.
 */
function isOwnerReleased(service: ServiceRecords): boolean {
  if (service.records?.layer2Owner?.copy !== 'Annotated' || copyOf(service, 'layer2Owner') !== undefined) return false
  const lastIps = copyOf(service, 'lastIps')
  return lastIps !== undefined && lastIps === recordOf(service, 'lastIps')
}
