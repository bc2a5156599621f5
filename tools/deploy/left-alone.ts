/** The refusal to change an installation, with what the user can do instead, and what that would harm. */
import { explainLoss } from '../../src/control/configure/index.ts'
import { adviceFor } from './advice.ts'
import type { Situation } from './change.ts'
import { formatFinding, needsRegistry, warning } from './checks.ts'
import { storedLosses } from './configuration.ts'
import { NO_REGISTRY } from './images.ts'
import type { Manager } from './managers.ts'
import type { Running } from './running.ts'
import { validateLive } from './switch.ts'

export async function leftAlone(
  reason: string,
  { cluster, state, options }: Situation,
  running: Running,
  kind?: Manager['kind'],
): Promise<Error> {
  const placeholder = state.nodes.some(needsRegistry) ? 'REGISTRY' : undefined
  const registry = options.registry ?? running.images?.registry ?? placeholder
  const { remarks, yaml } = adviceFor(running, registry ?? NO_REGISTRY, kind)
  const findings = [
    await validateLive(cluster, running.bgpMode),
    ...(await storedLosses(cluster, state, running)).map(loss => warning(`${explainLoss(loss)}.`)),
    ...(await cluster.formerWebhooks()).map(name =>
      warning(`delete the ValidatingWebhookConfiguration ${name} with this change, or it refuses every pool`),
    ),
  ]
  const lines = [
    `${reason}, so this command leaves it alone.`,
    `First run: npm run deploy -- --images-only${registry ? ` --registry ${registry}` : ''}`,
    'It prints the TAG for the lines below.',
    ...remarks,
    '',
    ...yaml,
    '',
    ...findings.map(formatFinding),
  ]
  return new Error(lines.join('\n'))
}
