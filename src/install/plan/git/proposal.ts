/** What this command would apply to an installation that it may not change itself. The user puts that into Git. */
import type { DeployedImages } from '../../images.ts'
import type { Request } from '../../request.ts'
import { hasOurPods, isFromChart } from '../../running.ts'
import { type HelmProposal, proposeValues } from '../helm-change.ts'
import { type ManifestProposal, proposeObjects } from '../manifest-change.ts'
import { misfitOf } from '../manifests.ts'
import type { Situation } from '../observation.ts'
import { defaultsOfSwitch, type Refusal } from '../switch.ts'

export interface GitProposal {
  readonly way: 'left alone'
  /** Undefined without a registry, for an operator, and for manifests that ours cannot replace. */
  readonly change: HelmProposal | ManifestProposal | undefined
}

export function proposeForGit(situation: Situation, request: Request, images: DeployedImages): GitProposal | Refusal {
  const running = situation.running!
  const isSwitch = !hasOurPods(running)
  const proposal = (change: GitProposal['change']): GitProposal => ({ way: 'left alone', change })
  if (images.registry === undefined || situation.manager!.tool === 'operator') return proposal(undefined)
  if (isFromChart(running)) {
    const defaults = isSwitch ? defaultsOfSwitch(situation) : undefined
    return proposal(proposeValues(situation, request, { verb: isSwitch ? 'take over' : 'upgrade', defaults }))
  }
  if (misfitOf(request.product, running)) return proposal(undefined)
  const change = proposeObjects(situation, request, images, isSwitch)
  return change.way === 'refusal' ? change : proposal(change)
}
