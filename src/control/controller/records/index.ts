/** Puts the controller's records into a Service's status, and copies them to annotations unless that is futile. */
import { recordsOf, type ServiceResource, services } from '../../../api/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'
import type { CopyState, RecordName, StatusRecord } from '../../../core/kubernetes/service.ts'
import { copyOf, RECORD_NAMES, RECORDS, recordOf } from '../../../core/kubernetes/service-records.ts'
import { formatTimestamp } from '../../../core/kubernetes/timestamp.ts'
import { type Clock, type EventRecorder, eventTarget, type Logger } from '../../../ports/index.ts'
import { RepeatedWrites } from './repeated-writes.ts'

export interface RecordKeeperOptions {
  readonly clock: Clock
  readonly log: Logger
  readonly recorder: EventRecorder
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
    const updated = this.#withOneRecord(resource, name, value)
    if (name !== 'lastIps' || updated === resource) return updated
    // Both copies return together: the last addresses without the owner are the request to spread addresses.
    const [owner, ownerAfter] = [resource, updated].map(service => recordOf(recordsOf(service), 'layer2Owner'))
    return owner === ownerAfter ? updated : this.#withOneRecord(updated, 'layer2Owner', owner)
  }

  /** Whether this copy was written within the last minute. */
  wasJustCopied(resource: ServiceResource, name: RecordName, value: string | undefined): boolean {
    return this.#writes.count(writeKey(resource, name), value) > 0
  }

  /** To be called after each successful write. */
  wrote(before: ServiceResource, after: ServiceResource): void {
    const [old, now] = [recordsOf(before), recordsOf(after)]
    for (const name of RECORD_NAMES) {
      if (copyOf(old, name) !== copyOf(now, name)) this.#writes.add(writeKey(after, name), copyOf(now, name))
      if (isContested(now.records?.[name]) && !isContested(old.records?.[name])) this.#reportContest(after, name)
    }
  }

  #withOneRecord(resource: ServiceResource, name: RecordName, value: string | undefined): ServiceResource {
    const { clock, conditions = true, annotations = true } = this.#options
    const isCopied = annotations || name === 'pool'
    const wanted = isCopied ? value : undefined
    const isDisputed = this.#isDisputed(resource, name, wanted)
    const undisputed: CopyState = isCopied ? 'Annotated' : 'AnnotationDisabled'
    const copy: CopyState = isDisputed ? 'AnnotationContested' : undisputed
    const record = conditions && value !== undefined ? { value, copy } : undefined
    return withCondition(isDisputed ? resource : withCopy(resource, name, wanted), name, record, clock.now())
  }

  /** Whether the annotation is not as wanted, and has to be left to the owner of the Service. */
  #isDisputed(resource: ServiceResource, name: RecordName, wanted: string | undefined): boolean {
    const service = recordsOf(resource)
    const copy = copyOf(service, name)
    if (copy === wanted) return false
    if (isContested(service.records?.[name]) || this.#writes.isFutile(writeKey(resource, name), wanted)) return true
    // A program that keeps removing the last addresses would remove the owner too.
    return name === 'layer2Owner' && copy === undefined && isContested(service.records?.lastIps)
  }

  #reportContest({ metadata }: ServiceResource, name: RecordName): void {
    const { log, recorder } = this.#options
    const { annotation, condition } = RECORDS[name]
    const msg =
      `Another program keeps resetting the annotation ${annotation}, so MetalLB no longer writes it. ` +
      `The record stays in the condition ${condition}, which a backup without status lacks.`
    log.warn({ event: 'annotationOverridden', service: objectKey(metadata), annotation, msg })
    recorder.event(eventTarget(services, metadata), 'Warning', 'AnnotationContested', msg)
  }
}

function isContested(record: StatusRecord | undefined): boolean {
  return record?.copy === 'AnnotationContested'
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
