/** Decides what to do, and says why. It is a pure function of what was read. */
import { explainLoss, InvalidValues, LossRefused } from '../../control/configure/index.ts'
import { error, type Finding, warning, withSkipped } from '../finding.ts'
import type { Node } from '../objects.ts'
import type { Request } from '../request.ts'
import { hasOurPods, type Place } from '../running.ts'
import { IMPORT_APP } from '../temporary-pods.ts'
import { checkPods } from './admission.ts'
import type { Change } from './change.ts'
import { checkCpuLimits, checkNodes, checkRollout, checkStatus } from './checks.ts'
import { storedLosses } from './configuration.ts'
import { checkRegistry, type Delivery, type PullTest, pullTestFor } from './delivery.ts'
import { type Difference, differenceOf, isEmpty } from './difference/difference.ts'
import { checkDowngrade, checkSkippedRelease, noteUpgradeSteps, runningVersion } from './difference/version.ts'
import type { GitProposal } from './git/proposal.ts'
import { type GitChange, gitChange, textWithoutRegistry } from './git/text.ts'
import { type HelmProposal, helmChange } from './helm-change.ts'
import { checkHostPorts } from './host-ports.ts'
import { checkManager } from './managers.ts'
import { type ManifestProposal, manifestChange } from './manifest-change.ts'
import type { Observation } from './observation.ts'
import { propose } from './proposal.ts'
import { checkRoom } from './room.ts'
import { checkUnusedFrr, checkValidation, type Refusal } from './switch.ts'

export interface Plan {
  readonly place: Place
  readonly nodes: readonly Node[]
  readonly findings: readonly Finding[]
  readonly delivery: Delivery
  readonly needsNamespace: boolean
  /** It shows that the images can be pulled, before any Pod that works is replaced. */
  readonly pullTest: PullTest | undefined
  /** The webhook configurations of a former release, which are deleted. */
  readonly formerWebhooks: readonly string[]
  /** The names of the temporary Pods that an earlier run has left. */
  readonly leftPods: readonly string[]
  /** What the user commits, if a tool manages the installation. */
  readonly git?: GitChange
  /** Undefined in that case, and with --images-only. */
  readonly change: (Change & { readonly difference: Difference }) | undefined
  /** False if values, images and objects are as wanted. */
  readonly hasWork: boolean
  readonly canReadStatus: boolean
}

export function makePlan(observation: Observation, request: Request): Plan | Refusal {
  const proposal = propose(observation.situation, request)
  const { delivery } = proposal
  switch (proposal.way) {
    case 'refusal':
      return { way: 'refusal', message: proposal.message }
    case 'left alone':
      return planForGit(observation, request, proposal)
    case 'images only':
      return planOf(observation, request, delivery, undefined)
    default:
      return planOfChange(observation, request, delivery, proposal)
  }
}

function planOfChange(
  observation: Observation,
  request: Request,
  delivery: Delivery,
  proposal: HelmProposal | ManifestProposal,
): Plan | Refusal {
  try {
    const change =
      proposal.way === 'helm'
        ? helmChange(observation, request, proposal)
        : manifestChange(observation, request, proposal)
    return planOf(observation, request, delivery, change)
  } catch (error) {
    if (error instanceof LossRefused || error instanceof InvalidValues)
      return { way: 'refusal', message: error.message }
    throw error
  }
}

function planForGit(observation: Observation, request: Request, proposal: GitProposal & { delivery: Delivery }) {
  const { delivery } = proposal
  const findings = withSkipped(request.options.skippedChecks, findingsForGit(observation, request, proposal))
  if (delivery.images.registry === undefined)
    return { way: 'refusal', message: textWithoutRegistry(observation, request, findings) } as const
  const git = gitChange(observation, request, proposal)
  const plan = planOf(observation, request, delivery, undefined)
  return { ...plan, findings, git, pullTest: pullTestFor(observation, delivery) }
}

/** The findings of the plan that this command would have, if it could make the change itself. */
function findingsForGit(observation: Observation, request: Request, proposal: GitProposal & { delivery: Delivery }) {
  const { situation, trial } = observation
  const { change, delivery } = proposal
  const webhooks = situation.formerWebhooks.map(name =>
    warning(`delete the ValidatingWebhookConfiguration ${name} with this change, or it refuses every pool`),
  )
  const plan = change && !trial.failure ? planOfChange(observation, request, delivery, change) : undefined
  if (plan && 'findings' in plan) return [...plan.findings, ...webhooks]

  const running = situation.running!
  const losses = storedLosses(situation, request.product, running)
  return [
    ...(hasOurPods(running) ? noteUpgradeSteps(runningVersion(running), request.product.version) : []),
    ...(trial.failure ? [trial.failure] : []),
    ...(plan ? [error(plan.message)] : losses.map(loss => warning(`${explainLoss(loss)}.`))),
    ...(change?.fit.findings ?? []),
    ...(trial.validation ? [checkValidation(trial.validation)] : []),
    ...webhooks,
  ]
}

function planOf(observation: Observation, request: Request, delivery: Delivery, change: Change | undefined): Plan {
  const { situation, trial } = observation
  const { state, place, running } = situation
  const { wantsPullSecret, skippedChecks } = request.options
  const onlyUsesRegistry = change === undefined && delivery.method !== 'import' && !wantsPullSecret
  const needsNamespace = running === undefined && !onlyUsesRegistry
  const formerWebhooks = change ? situation.formerWebhooks : []
  const leftPods = state.pods
    .filter(({ metadata }) => metadata.namespace === place.namespace && metadata.labels?.app === IMPORT_APP)
    .map(({ metadata }) => metadata.name)
  const compared = change && { ...change, difference: differenceOf(observation, change) }
  const isAsWanted = compared?.verb === 'upgrade' && isEmpty(compared.difference)
  const otherSteps = [delivery.importNodes, formerWebhooks, leftPods, change?.edits ?? []].flat()
  return {
    place,
    nodes: state.nodes,
    findings: withSkipped(skippedChecks, findingsOf(observation, request, { delivery, needsNamespace }, change)),
    delivery,
    needsNamespace,
    pullTest: change && pullTestFor(observation, delivery),
    formerWebhooks,
    leftPods,
    change: compared,
    hasWork: !isAsWanted || otherSteps.length > 0 || wantsPullSecret,
    canReadStatus: trial.statusFailure === undefined,
  }
}

function findingsOf(
  observation: Observation,
  request: Request,
  { delivery, needsNamespace }: Pick<Plan, 'delivery' | 'needsNamespace'>,
  change: Change | undefined,
): Finding[] {
  const { situation, trial } = observation
  const { state, running } = situation
  const objects = change?.objects ?? []
  // Upstream's versions say nothing about ours.
  const replacesOurs = running && change && (change.verb === 'upgrade' || hasOurPods(running))
  return [
    ...(replacesOurs ? checkDowngrade(runningVersion(running), request.product.version) : []),
    ...(replacesOurs ? checkSkippedRelease(runningVersion(running)) : []),
    ...(replacesOurs ? noteUpgradeSteps(runningVersion(running), request.product.version) : []),
    ...(change ? checkManager(situation) : []),
    ...checkStatus(trial.statusFailure),
    ...checkNodes(state.nodes, delivery.images.registry),
    ...checkPods(trial.pods, { isNamespacePrepared: !needsNamespace }),
    ...checkRoom(observation),
    ...checkHostPorts(observation),
    ...checkRollout(objects, state.nodes),
    ...checkCpuLimits(objects),
    ...(change?.findings ?? []),
    ...(change?.verb === 'take over' ? checkUnusedFrr(situation) : []),
    ...checkRegistry(observation, delivery, request),
    ...(trial.validation ? [checkValidation(trial.validation)] : []),
  ]
}
