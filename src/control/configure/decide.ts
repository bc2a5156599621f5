/** The rule: no run takes an address or its last announcement from a Service, unless the user consents. */
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { shortList } from '../../core/text/words.ts'
import { type Change, nameOf, withEntryLabel } from './change.ts'
import { type Edit, editsOf, formatEdit, withEdits } from './edits.ts'
import { type FindLosses, formatLoss, type Loss, requireConsent } from './loss.ts'
import { plan, type Step } from './plan.ts'
import { InvalidValues } from './problems.ts'

export interface Request extends Change {
  /** The entries of the last run that succeeded. */
  readonly former: readonly KubeObject[]
  /** The value `acceptLoss`. */
  readonly consent: string
  /** From an earlier attempt of this run, whose writes have outdated the consent. */
  readonly accepted?: readonly Loss[]
  readonly findLosses: FindLosses
}

export interface Decision {
  readonly steps: readonly Step[]
  /** What the steps do. */
  readonly edits: readonly Edit[]
  /** The losses that the user has consented to. */
  readonly accepted: readonly Loss[]
  /** The edits that are not made. */
  readonly skipped: readonly { edit: Edit; reasons: readonly string[] }[]
}

/**
 * Entries that the user has changed are applied together or refused together. Any other edit is made if it does no
 * harm, and skipped otherwise. @throws InvalidValues, LossRefused
 */
export function decide(request: Request): Decision {
  const marked = (entries: readonly KubeObject[]) => entries.map(entry => withEntryLabel(entry, entry.metadata.name))
  return new Decider({ ...request, wanted: marked(request.wanted), former: marked(request.former) }).run()
}

/**
 * A release can also take an address without any edit, if it reads the stored pools differently than the one that
 * runs. The Job comes too late to prevent that, so only `npm run deploy` calls this. @throws LossRefused
 */
export function beforeInstalling(request: Request, decision: Decision): Decision {
  // A consent to edits covers all losses that the configuration then has.
  if (decision.accepted.length > 0) return decision
  const losses = request.findLosses(withEdits(request.stored, decision.edits))
  if (losses.length > 0) requireConsent(request.consent, [], losses)
  return { ...decision, accepted: losses }
}

export function warningsOf({ accepted, skipped }: Decision): string[] {
  return [
    ...accepted.map(loss => `${formatLoss(loss)}, and acceptLoss permits that.`),
    ...skipped.map(
      ({ edit, reasons }) =>
        `${edit.name} is left as it is. The values would ${formatEdit(edit)}, but ${shortList(reasons, '; ')}. ` +
        'Update the values, or make that change with kubectl.',
    ),
  ]
}

class Decider {
  readonly #request: Request
  readonly #all: readonly Edit[]
  /** The losses that happen without any edit, and so are no reason against one. */
  readonly #unavoidable: readonly Loss[]
  #chosen: readonly Edit[] = []
  #accepted: readonly Loss[]

  constructor(request: Request) {
    this.#request = request
    this.#all = editsOf(request, request.former)
    this.#unavoidable = request.findLosses(request.stored)
    this.#accepted = request.accepted ?? []
  }

  run(): Decision {
    const required = this.#all.filter(edit => edit.hasEntryChanged)
    const optional = this.#all.filter(edit => !edit.hasEntryChanged)
    const groups = [this.#all, required, ...optional.map(edit => [edit])]
    this.#chooseHarmless(groups)
    if (this.#notChosen(required).length > 0) {
      this.#chooseWithConsent(required)
      this.#chooseHarmless(groups)
    }
    return {
      steps: this.#stepsFor(this.#chosen),
      edits: this.#chosen,
      accepted: this.#accepted,
      skipped: this.#notChosen(optional).map(edit => ({ edit, reasons: this.#reasonsAgainst(this.#with([edit])) })),
    }
  }

  /** It repeats, because one edit can make another harmless: a new advertisement lets the old one go. */
  #chooseHarmless(groups: readonly (readonly Edit[])[]): void {
    const count = this.#chosen.length
    for (const group of groups) {
      const edits = this.#with(group)
      if (edits.length > this.#chosen.length && this.#reasonsAgainst(edits).length === 0) this.#chosen = edits
    }
    if (this.#chosen.length > count) this.#chooseHarmless(groups)
  }

  #chooseWithConsent(group: readonly Edit[]): void {
    const edits = this.#with(group)
    const losses = this.#lossesOf(edits)
    requireConsent(this.#request.consent, group, losses)
    this.#accepted = losses
    this.#chosen = edits
  }

  #reasonsAgainst(edits: readonly Edit[]): string[] {
    try {
      const tolerated = new Set([...this.#accepted, ...this.#unavoidable].map(formatLoss))
      const losses = this.#lossesOf(edits).map(formatLoss)
      return losses.filter(loss => !tolerated.has(loss))
    } catch (error) {
      if (error instanceof InvalidValues) return [error.message]
      throw error
    }
  }

  /** @throws InvalidValues, so that nobody is asked to consent to edits that cannot be made */
  #lossesOf(edits: readonly Edit[]): Loss[] {
    this.#stepsFor(edits)
    return this.#request.findLosses(withEdits(this.#request.stored, edits))
  }

  /** The objects of all other edits count as somebody else's, which the plan does not touch. */
  #stepsFor(edits: readonly Edit[]): Step[] {
    const { wanted, stored } = this.#request
    const skipped = new Set(this.#all.filter(edit => !edits.includes(edit)).map(({ name }) => name))
    return plan({
      ...this.#request,
      wanted: wanted.filter(entry => !skipped.has(nameOf(entry))),
      stored: stored.map(object => (skipped.has(nameOf(object)) ? withEntryLabel(object, '') : object)),
    })
  }

  #with(group: readonly Edit[]): Edit[] {
    return [...this.#chosen, ...this.#notChosen(group)]
  }

  #notChosen(group: readonly Edit[]): Edit[] {
    return group.filter(edit => !this.#chosen.includes(edit))
  }
}
