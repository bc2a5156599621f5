/** Puts the controller's records into a Service's status, and copies them to annotations while nobody objects. */
import { recordsOf, type ServiceResource } from '../../../api/index.ts'
import { objectKey } from '../../../core/object.ts'
import type { CopyState, RecordName, StatusRecord } from '../../../core/service.ts'
import { copyOf, RECORD_NAMES, RECORDS, recordOf } from '../../../core/service-records.ts'
import { formatTimestamp } from '../../../core/timestamp.ts'
import type { Clock, Logger } from '../../../ports/index.ts'
import { RepeatedWrites } from './repeated-writes.ts'

export interface RecordKeeperOptions {
  readonly clock: Clock
  readonly log: Logger
  /** Whether Services get conditions. Without them, the annotations are the only records. Default true. */
  readonly conditions?: boolean
  /** Whether records are copied to annotations. The pool always is, as upstream does it. Default true. */
  readonly annotations?: boolean
}

export class RecordKeeper {
  readonly #options: RecordKeeperOptions
  readonly #writes: RepeatedWrites

  constructor(options: RecordKeeperOptions) {
    this.#options = options
    this.#writes = new RepeatedWrites(options.clock)
  }

  /** Returns the same object if nothing has to change. Without a value, the record is removed. */
  withRecord(resource: ServiceResource, name: RecordName, value: string | undefined): ServiceResource {
    const { clock, conditions = true, annotations = true } = this.#options
    const isCopied = annotations || name === 'pool'
    const wanted = isCopied ? value : undefined
    const isDisputed = this.#isDisputed(resource, name, wanted)
    const undisputed: CopyState = isCopied ? 'Annotated' : 'AnnotationDisabled'
    const copy: CopyState = isDisputed ? 'AnnotationOverridden' : undisputed
    const record = conditions && value !== undefined ? { value, copy } : undefined
    return withCondition(isDisputed ? resource : withCopy(resource, name, wanted), name, record, clock.now())
  }

  /** To be called after each successful write. */
  wrote(before: ServiceResource, after: ServiceResource): void {
    const [old, now] = [recordsOf(before), recordsOf(after)]
    for (const name of RECORD_NAMES) {
      if (copyOf(old, name) !== copyOf(now, name)) this.#writes.add(writeKey(after, name), copyOf(now, name))
      if (isOverridden(now.records?.[name]) && !isOverridden(old.records?.[name]))
        this.#options.log.info({
          event: 'annotationOverridden',
          service: objectKey(after.metadata),
          annotation: RECORDS[name].annotation,
          msg: "the Service's owner resets its annotations: keeping this record only in the status",
        })
    }
  }

  /** Whether the annotation is not as wanted, and has to be left to the owner of the Service. */
  #isDisputed(resource: ServiceResource, name: RecordName, wanted: string | undefined): boolean {
    const service = recordsOf(resource)
    const stored = service.records?.[name]
    const copy = copyOf(service, name)
    if (copy === wanted) return false
    if (isOverridden(stored) || this.#writes.isFutile(writeKey(resource, name), wanted)) return true
    // Upstream restores this annotation after a `kubectl replace`, and other programs read it.
    if (name === 'pool') return false
    if (stored?.copy === 'Annotated') return copy !== recordOf(service, name)
    // An owner who has removed one copy gets no new one.
    return copy === undefined && isOverridden(service.records?.lastIps)
  }
}

function isOverridden(record: StatusRecord | undefined): boolean {
  return record?.copy === 'AnnotationOverridden'
}

/** A Service that is created again under its name starts anew. */
function writeKey({ metadata }: ServiceResource, name: RecordName): string {
  return `${metadata.uid} ${name}`
}

function withCopy(resource: ServiceResource, name: RecordName, value: string | undefined): ServiceResource {
  const { annotation } = RECORDS[name]
  const { [annotation]: before, ...annotations } = resource.metadata.annotations ?? {}
  if (before === value) return resource
  if (value !== undefined) annotations[annotation] = value
  return { ...resource, metadata: { ...resource.metadata, annotations } }
}

function withCondition(
  resource: ServiceResource,
  name: RecordName,
  record: StatusRecord | undefined,
  nowMs: number,
): ServiceResource {
  const type = RECORDS[name].condition
  const all = resource.status?.conditions ?? []
  const before = all.find(condition => condition.type === type)
  if (before?.message === record?.value && before?.reason === record?.copy) return resource
  const conditions = all.filter(condition => condition !== before)
  if (record !== undefined) {
    const lastTransitionTime = formatTimestamp(nowMs)
    conditions.push({ type, status: 'True', reason: record.copy, message: record.value, lastTransitionTime })
  }
  return { ...resource, status: { ...resource.status, conditions } }
}
