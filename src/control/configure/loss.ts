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
  /** For a lost address: the one that the Service would get instead. Absent if it would get none. */
  readonly replacement?: string
  /** Set if the stored configuration does not keep it either, so that the edits alone do not explain the loss. */
  readonly cause?: string
}

/** Edits and their losses. A consent is given to both. */
export interface Harm {
  readonly edits: readonly Edit[]
  readonly losses: readonly Loss[]
}

/** What Services would lose if this became the whole configuration. */
export type FindLosses = (configuration: readonly KubeObject[]) => Loss[]

/** Identifies the loss, also in the consent. It omits the replacement, which any new Service can change. */
export function formatLoss({ service, address, what }: Loss): string {
  return `Service ${service} would lose ${what === 'address' ? 'its address' : 'the last announcement of'} ${address}`
}

/** It depends on the versions of the objects, so a code that stays in reused values never matches again. */
function consentCode({ edits, losses }: Harm): string {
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

/** `consent` is the value `acceptLoss`. */
export function permits(consent: string, harm: Harm): boolean {
  return consent === consentCode(harm)
}

/** @throws LossRefused */
export function requireConsent(consent: string, harm: Harm): void {
  if (!permits(consent, harm)) throw new LossRefused(harm)
}

export function explainLoss(loss: Loss): string {
  const { service, address, what, replacement = 'none', cause } = loss
  const text =
    what === 'address' ? `Service ${service} would lose its address: ${address} -> ${replacement}` : formatLoss(loss)
  return cause === undefined ? text : `${text} (${cause})`
}

export class LossRefused extends Error {
  constructor(harm: Harm) {
    super(formatChoice(harm, remedyFor(harm), 'repeat the command with'))
  }
}

/** The first offer has all skipped edits. The text names the command, because a rollback takes no values. */
export function formatOffers(offers: readonly Harm[]): string {
  const all = offers[0]!
  const command = 'run metallbctl install, npm run deploy or helm upgrade --reset-then-reuse-values with'
  return [
    ...all.edits.map(({ name }) => `${name} is left as it is, and differs from the values.`),
    formatChoice(all, 'make the values match the cluster', command),
    ...offers.slice(1).map(part => `To only ${part.edits.map(formatEdit)}, use ${consentFlag(part)}`),
  ].join('\n')
}

function consentFlag(harm: Harm): string {
  return `--set acceptLoss=${consentCode(harm)}`
}

function formatChoice(harm: Harm, remedy: string, command: string): string {
  const { edits, losses } = harm
  const lines = losses.map(loss => `${explainLoss(loss)}.`)
  if (edits.length > 0) lines.push('That is because the values would:', ...edits.map(edit => `- ${formatEdit(edit)}`))
  lines.push(`If you do not want that, ${remedy}.`)
  lines.push(`If you do, ${command} ${consentFlag(harm)}`)
  return lines.join('\n')
}

function remedyFor({ edits, losses }: Harm): string {
  if (edits.length === 0) return 'correct the pools first'
  if (losses.every(({ what }) => what === 'announcement'))
    return 'keep the old advertisement and peers, or add others: BGP needs a BGPAdvertisement and a BGPPeer'
  const onlyCreates = edits.every(({ before }) => before === undefined)
  if (onlyCreates) return 'add a range that contains the addresses which the Services have now'
  return (
    'keep the old entries and ranges: a list replaces the former one, ' +
    'and helm upgrade needs --reset-then-reuse-values'
  )
}
