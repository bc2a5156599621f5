import { parseConfig } from '../../api/index.ts'
import { formatProblem } from '../../core/config/index.ts'
import { checkInstallation } from '../diagnose/index.ts'
import { type Cluster, NOT_ASKED } from '../source/index.ts'

/** What concerns every Service. */
export function reasonsOf(cluster: Cluster): string[] {
  const { snapshot, configurationStates = [] } = cluster
  const checks = checkInstallation({ cluster, answers: NOT_ASKED, isLive: true })
  const parsed = parseConfig(snapshot)
  const invalid = 'problems' in parsed ? parsed.problems.filter(({ severity }) => severity === 'error') : []
  const refusing = configurationStates.filter(({ status }) => status?.result === 'Invalid')
  return [
    ...checks
      .filter(({ status }) => status === 'fail')
      .map(({ summary }) => summary.replace(/^./, first => first.toUpperCase())),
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
