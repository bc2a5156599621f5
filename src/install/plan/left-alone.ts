/** The refusal to change an installation, with what the user can do instead, and what that would harm. */
import { explainLoss } from '../../control/configure/index.ts'
import { linesFor } from '../command-lines.ts'
import { formatFinding, warning } from '../finding.ts'
import { NO_REGISTRY, UNKNOWN_TAG } from '../images.ts'
import type { Request } from '../request.ts'
import { adviceFor } from './advice.ts'
import { needsRegistry } from './checks.ts'
import { storedLosses } from './configuration.ts'
import type { Delivery } from './delivery.ts'
import type { Manager } from './managers.ts'
import type { Observation } from './observation.ts'
import { checkValidation } from './switch.ts'

export interface LeftAlone {
  readonly way: 'left alone'
  readonly reason: string
  readonly kind?: Manager['kind']
}

export function adviceText(
  { situation, trial }: Observation,
  request: Request,
  { reason, kind, delivery }: LeftAlone & { readonly delivery: Delivery },
): string {
  const running = situation.running!
  const placeholder = situation.state.nodes.some(needsRegistry) ? 'REGISTRY' : undefined
  const registry = delivery.images.registry ?? placeholder
  const isPulled = delivery.method === 'pull'
  const images = { registry: registry ?? NO_REGISTRY, tag: isPulled ? delivery.images.tag : UNKNOWN_TAG }
  const { remarks, yaml } = adviceFor(running, images, kind)
  const command = linesFor(request, situation.place).install([
    '--images-only',
    ...(registry ? ['--registry', registry] : []),
  ])
  const findings = [
    ...(trial.validation ? [checkValidation(trial.validation)] : []),
    ...storedLosses(situation, request.product, running).map(loss => warning(`${explainLoss(loss)}.`)),
    ...situation.formerWebhooks.map(name =>
      warning(`delete the ValidatingWebhookConfiguration ${name} with this change, or it refuses every pool`),
    ),
  ]
  const lines = [
    `${reason}, so this command leaves it alone.`,
    ...(isPulled ? [] : [`First run: ${command}`, `It prints the ${UNKNOWN_TAG} for the lines below.`]),
    ...remarks,
    '',
    ...yaml,
    '',
    ...findings.map(formatFinding),
  ]
  return lines.join('\n')
}
