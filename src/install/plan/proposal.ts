/** What this run would do. The API server is asked about it, and the plan then judges the answers. */
import type { Request } from '../request.ts'
import { chooseImages, type Delivery } from './delivery.ts'
import { type GitProposal, proposeForGit } from './git/proposal.ts'
import { type HelmProposal, proposeHelm } from './helm-change.ts'
import { type ManifestProposal, proposeManifests } from './manifest-change.ts'
import type { Situation } from './observation.ts'
import type { Refusal } from './switch.ts'

export type Proposal = { readonly delivery: Delivery } & (
  | HelmProposal
  | ManifestProposal
  | GitProposal
  | Refusal
  | { readonly way: 'images only' }
)

export function propose(situation: Situation, request: Request): Proposal {
  const delivery = chooseImages(situation, request)
  return { delivery, ...chooseWay(situation, request, delivery) }
}

function chooseWay(situation: Situation, request: Request, delivery: Delivery) {
  const { running } = situation
  const { options } = request
  if (options.wantsPullSecret && delivery.images.registry === undefined)
    return { way: 'refusal', message: '--pull-secret needs --registry' } as const
  if (situation.manager) return proposeForGit(situation, request, delivery.images)
  if (options.isImagesOnly) return { way: 'images only' } as const
  if (running === undefined && options.wantsSwitch)
    return { way: 'refusal', message: '--switch finds no MetalLB in this cluster' } as const
  if (running && running.release === undefined) return proposeManifests(situation, request, delivery.images)
  return proposeHelm(situation, request)
}
