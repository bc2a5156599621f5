import { parseConfig } from '../../api/index.ts'
import { formatProblem } from '../../core/config/index.ts'
import { formatReason, type Reason } from '../../core/reason.ts'
import type { Cluster } from '../explain/index.ts'

/** What concerns every Service. */
export function reasonsOf({ snapshot, configurationStates = [] }: Cluster, controller: Reason | undefined): string[] {
  const parsed = parseConfig(snapshot)
  const invalid = 'problems' in parsed ? parsed.problems.filter(({ severity }) => severity === 'error') : []
  const refusing = configurationStates.filter(({ status }) => status?.result === 'Invalid')
  return [
    ...(controller === undefined ? [] : [`The controller is not working: ${formatReason(controller)}`]),
    ...invalid.map(
      problem => `The configuration is not valid, so the last valid one stays in force: ${formatProblem(problem)}`,
    ),
    ...(invalid.length > 0
      ? []
      : refusing.map(
          ({ metadata, status }) => `${metadata.name} refuses the newest configuration: ${status?.errorSummary}`,
        )),
  ]
}
