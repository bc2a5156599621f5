/** What a Service would lose, and how the user consents to it. */
import { fnv1aOfText } from '../../core/collections/fnv.ts'
import { managedFieldsOf } from '../../core/kubernetes/managed-fields.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { FIELD_MANAGER } from './change.ts'
import { type Edit, formatEdit } from './edits.ts'

export interface Loss {
  /** `namespace/name`. */
  readonly service: string
  readonly address: string
  readonly what: 'address' | 'announcement'
  /** Set if the stored configuration does not keep it either, so that the edits alone do not explain the loss. */
  readonly cause?: string
}

/** What Services would lose if this became the whole configuration. */
export type FindLosses = (configuration: readonly KubeObject[]) => Loss[]

export function formatLoss({ service, address, what }: Loss): string {
  return `Service ${service} would lose ${what === 'address' ? 'its address' : 'the last announcement of'} ${address}`
}

/** It depends on the versions of the objects, so a code that stays in reused values never matches again. */
function consentCode(edits: readonly Edit[], losses: readonly Loss[]): string {
  const versions = edits.map(({ before }) => before && versionOf(before))
  const text = JSON.stringify([versions, edits.map(formatEdit), losses.map(formatLoss)])
  // The word keeps YAML from reading a number.
  return `change-${fnv1aOfText(text).toString(16)}`
}

/** The resourceVersion would also change with the status. The generation alone would miss a change of labels. */
function versionOf(object: KubeObject): string {
  const appliedAt = managedFieldsOf(object).find(({ manager }) => manager === FIELD_MANAGER)?.time
  return [object.metadata.uid, object.metadata.generation, appliedAt].join()
}

/** `consent` is the value `acceptLoss`. @throws LossRefused */
export function requireConsent(consent: string, edits: readonly Edit[], losses: readonly Loss[]): void {
  if (consent !== consentCode(edits, losses)) throw new LossRefused(edits, losses)
}

export function explainLoss(loss: Loss): string {
  return loss.cause === undefined ? formatLoss(loss) : `${formatLoss(loss)} (${loss.cause})`
}

export class LossRefused extends Error {
  constructor(edits: readonly Edit[], losses: readonly Loss[]) {
    const lines = losses.map(loss => `${explainLoss(loss)}.`)
    if (edits.length > 0) lines.push('That is because the values would:', ...edits.map(edit => `- ${formatEdit(edit)}`))
    lines.push(`If you do not want that, ${remedyFor(edits)}.`)
    lines.push(`If you do, repeat the command with --set acceptLoss=${consentCode(edits, losses)}`)
    super(lines.join('\n'))
  }
}

function remedyFor(edits: readonly Edit[]): string {
  if (edits.length === 0) return 'correct the pools first'
  const onlyCreates = edits.every(({ before }) => before === undefined)
  if (onlyCreates) return 'add a range that contains the addresses which the Services have now'
  return (
    'keep the old entries and ranges: a list replaces the former one, ' +
    'and helm upgrade needs --reset-then-reuse-values'
  )
}
