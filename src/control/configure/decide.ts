/** The rule: no run takes an address or its last announcement from a Service, unless the user consents. */
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { type Change, nameOf, withEntryLabel, withoutEntryLabel } from './change.ts'
import { type Edit, editsOf, formatEdit, withEdits } from './edits.ts'
import { type FindLosses, formatLoss, formatOffers, type Harm, type Loss, permits, requireConsent } from './loss.ts'
import { plan, type Step } from './plan.ts'
import { InvalidValues } from './problems.ts'

export interface Request extends Change {
  /** The entries of the last run that succeeded. */
  readonly former: readonly KubeObject[]
  /** The value `acceptLoss`. */
  readonly consent: string
  /** From an earlier attempt of this run, whose writes have outdated the consent. */
  readonly accepted?: readonly Loss[]
  /** The kind and name of an entry that the user has just typed. Its edit is never skipped, even if it is not new. */
  readonly typed?: string
  readonly findLosses: FindLosses
}

export interface Decision {
  readonly steps: readonly Step[]
  /** What the steps do. */
  readonly edits: readonly Edit[]
  /** The losses that the user has consented to. */
  readonly accepted: readonly Loss[]
  /** What a consent can permit in the next run: first all edits that are skipped for their losses, then single ones. */
  readonly offers: readonly Harm[]
  /** The edits that are skipped because they would make the configuration invalid. No consent helps them. */
  readonly invalid: readonly { edit: Edit; reason: string }[]
}

/**
 * Entries that the user has changed are applied together or refused together. Any other edit is made if it does no
 * harm or has the user's consent, and skipped otherwise.
 * @throws InvalidValues, LossRefused
 */
export function decide(request: Request): Decision {
  const wanted = request.wanted.map(withEntryLabel)
  const former = request.former.map(withEntryLabel)
  return new Decider({ ...request, wanted, former }).run()
}

/**
 * A release can also take an address without any edit, if it reads the stored pools differently than the one that
 * runs. The Job comes too late to prevent that, so only `metallbctl install` calls this. @throws LossRefused
 */
export function beforeInstalling(request: Request, decision: Decision): Decision {
  // A consent to edits covers all losses that the configuration then has.
  if (decision.accepted.length > 0) return decision
  const losses = request.findLosses(withEdits(request.stored, decision.edits))
  if (losses.length > 0) requireConsent(request.consent, { edits: [], losses })
  return { ...decision, accepted: losses }
}

/** A warning may have several lines. */
export function warningsOf({ accepted, offers, invalid }: Decision): string[] {
  return [
    ...accepted.map(loss => `${formatLoss(loss)}, and acceptLoss permits that.`),
    ...invalid.map(
      ({ edit, reason }) =>
        `${edit.name} is left as it is. The values would ${formatEdit(edit)}, but that is not valid:\n${reason}`,
    ),
    ...(offers.length > 0 ? [formatOffers(offers)] : []),
  ]
}

type Edits = readonly Edit[]

class Decider {
  readonly #request: Request
  readonly #all: Edits
  readonly #required: Edits
  /** The losses that happen without any edit, and so are no reason against one. */
  readonly #unavoidable: readonly Loss[]
  #chosen: Edits = []
  #accepted: readonly Loss[]

  constructor(request: Request) {
    this.#request = request
    this.#all = editsOf(request, request.former)
    this.#required = this.#all.filter(edit => edit.hasEntryChanged)
    this.#unavoidable = request.findLosses(request.stored)
    this.#accepted = request.accepted ?? []
  }

  run(): Decision {
    this.#chooseHarmless()
    const needed = this.#neededEdits()
    if (needed.length > 0) {
      this.#chooseWithConsent(needed)
      this.#chooseHarmless()
    }
    const valid = this.#validEdits()
    return {
      steps: this.#stepsFor(this.#chosen),
      edits: this.#chosen,
      accepted: this.#accepted,
      offers: this.#offers(),
      invalid: without(valid, this.#all).map(edit => ({ edit, reason: this.#problemOf([...valid, edit])! })),
    }
  }

  /**
   * The edits to which the user has consented, or else those without which the run is refused. The Job does not know
   * what was typed, so a typed entry needs the consent to one of the offers that the Job accepts too.
   */
  #neededEdits(): Edits {
    const { consent, typed } = this.#request
    const remaining = without(this.#chosen, this.#all)
    const typedEdits = remaining.filter(edit => edit.name === typed && !edit.hasEntryChanged)
    const offers = this.#offers().filter(({ edits }) => typedEdits.every(edit => edits.includes(edit)))
    const consented = offers.find(offer => permits(consent, offer))
    if (consented) return consented.edits
    const smallest = typedEdits.length > 0 ? offers.at(-1) : undefined
    return smallest?.edits ?? remaining.filter(edit => edit.hasEntryChanged || edit.name === typed)
  }

  /** All remaining edits that are valid, and then each that is also valid alone. Each offer has the changed entries. */
  #offers(): Harm[] {
    const required = without(this.#chosen, this.#required)
    const all = without(this.#chosen, this.#validEdits())
    if (all.length === 0 || without(all, required).length > 0) return []
    const parts = without(required, all)
      .map(single => all.filter(edit => edit === single || required.includes(edit)))
      .filter(part => part.length < all.length && this.#isValid([...this.#chosen, ...part]))
    return [all, ...parts].map(edits => this.#harmOf(edits))
  }

  #chooseHarmless(): void {
    const isAcceptable = (edits: Edits) => this.#isValid(edits) && this.#isHarmless(edits)
    this.#chosen = this.#extended(this.#chosen, this.#validEdits(), isAcceptable)
  }

  #chooseWithConsent(edits: Edits): void {
    const chosen = [...this.#chosen, ...edits]
    // This throws for invalid edits, so that nobody is asked to consent to what cannot be made.
    this.#stepsFor(chosen)
    const harm = this.#harmOf(edits)
    requireConsent(this.#request.consent, harm)
    this.#accepted = [...this.#accepted, ...harm.losses]
    this.#chosen = chosen
  }

  /** The chosen edits, and all that can join them if losses do not count. */
  #validEdits(): Edits {
    return this.#extended(this.#chosen, this.#all, edits => this.#isValid(edits))
  }

  /**
   * Adds as many of `candidates` as are acceptable. It tries them together first, because a renaming works only so.
   * It repeats, because one edit can make way for another: a new advertisement lets the old one go.
   */
  #extended(edits: Edits, candidates: Edits, isAcceptable: (edits: Edits) => boolean): Edits {
    const singles = without(this.#required, candidates).map(edit => [edit])
    let result = edits
    for (const group of [candidates, this.#required, ...singles]) {
      const larger = this.#all.filter(edit => result.includes(edit) || group.includes(edit))
      if (larger.length > result.length && isAcceptable(larger)) result = larger
    }
    return result === edits ? result : this.#extended(result, candidates, isAcceptable)
  }

  /** What `edits` would cost on top of the chosen ones. */
  #harmOf(edits: Edits): Harm {
    return { edits, losses: this.#lossesOf([...this.#chosen, ...edits], this.#accepted) }
  }

  #isHarmless(edits: Edits): boolean {
    return this.#lossesOf(edits, [...this.#accepted, ...this.#unavoidable]).length === 0
  }

  #lossesOf(edits: Edits, ignored: readonly Loss[]): Loss[] {
    const { findLosses, stored } = this.#request
    const known = new Set(ignored.map(formatLoss))
    return findLosses(withEdits(stored, edits)).filter(loss => !known.has(formatLoss(loss)))
  }

  #isValid(edits: Edits): boolean {
    return this.#problemOf(edits) === undefined
  }

  #problemOf(edits: Edits): string | undefined {
    try {
      this.#stepsFor(edits)
      return undefined
    } catch (error) {
      if (error instanceof InvalidValues) return error.message
      throw error
    }
  }

  /** The objects of all other edits count as somebody else's, which the plan does not touch. */
  #stepsFor(edits: Edits): Step[] {
    const { wanted, stored } = this.#request
    const skipped = new Set(without(edits, this.#all).map(({ name }) => name))
    return plan({
      ...this.#request,
      wanted: wanted.filter(entry => !skipped.has(nameOf(entry))),
      stored: stored.map(object => (skipped.has(nameOf(object)) ? withoutEntryLabel(object) : object)),
    })
  }
}

function without(removed: Edits, edits: Edits): Edit[] {
  return edits.filter(edit => !removed.includes(edit))
}
