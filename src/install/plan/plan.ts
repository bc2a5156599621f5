/** Decides what to do, and says why. It is a pure function of what was read. */
import { InvalidValues, LossRefused } from '../../control/configure/index.ts'
import type { Finding } from '../finding.ts'
import type { Node } from '../objects.ts'
import type { Request } from '../request.ts'
import type { Place } from '../running.ts'
import { checkPods } from './admission.ts'
import type { Change } from './change.ts'
import { checkCpuLimits, checkNodes, checkProbes, checkRollout } from './checks.ts'
import { checkRegistry, type Delivery, pullTestNodeFor } from './delivery.ts'
import { helmChange } from './helm-change.ts'
import { adviceText } from './left-alone.ts'
import { manifestChange } from './manifest-change.ts'
import type { Observation } from './observation.ts'
import { propose } from './proposal.ts'
import { checkRoom } from './room.ts'
import { checkValidation, type Refusal } from './switch.ts'

export interface Plan {
  readonly place: Place
  readonly nodes: readonly Node[]
  readonly findings: readonly Finding[]
  readonly delivery: Delivery
  readonly needsNamespace: boolean
  /** The node that shows that the images can be pulled, before any Pod that works is replaced. */
  readonly pullTestNode: string | undefined
  /** The webhook configurations of a former release, which are deleted. */
  readonly formerWebhooks: readonly string[]
  /** Undefined with --images-only. */
  readonly change: Change | undefined
}

export function makePlan(observation: Observation, request: Request): Plan | Refusal {
  const proposal = propose(observation.situation, request)
  const planWith = (change?: Change) => planOf(observation, request, proposal.delivery, change)
  try {
    switch (proposal.way) {
      case 'refusal':
        return { way: 'refusal', message: proposal.message }
      case 'left alone':
        return { way: 'refusal', message: adviceText(observation, request, proposal) }
      case 'images only':
        return planWith()
      case 'helm':
        return planWith(helmChange(observation, request, proposal))
      case 'manifests':
        return planWith(manifestChange(observation, request, proposal))
    }
  } catch (error) {
    if (error instanceof LossRefused || error instanceof InvalidValues)
      return { way: 'refusal', message: error.message }
    throw error
  }
}

function planOf(observation: Observation, request: Request, delivery: Delivery, change: Change | undefined): Plan {
  const { situation, trial } = observation
  const { state, place, running } = situation
  const objects = change?.objects ?? []
  const onlyUsesRegistry = change === undefined && delivery.method !== 'import' && !request.options.wantsPullSecret
  const needsNamespace = running === undefined && !onlyUsesRegistry
  return {
    place,
    nodes: state.nodes,
    findings: [
      ...checkNodes(state.nodes, delivery.images.registry),
      ...checkPods(trial.pods, { isNamespacePrepared: !needsNamespace }),
      ...checkRoom(observation),
      ...checkRollout(objects, state.nodes),
      ...checkCpuLimits(objects),
      ...checkProbes(objects, state.workloads),
      ...(change?.findings ?? []),
      ...checkRegistry(observation, delivery, request),
      ...(trial.validation ? [checkValidation(trial.validation)] : []),
    ],
    delivery,
    needsNamespace,
    pullTestNode: change && pullTestNodeFor(situation, delivery),
    formerWebhooks: change ? situation.formerWebhooks : [],
    change,
  }
}
