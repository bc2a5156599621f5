/** What `metallbctl test` prints. */
import { style, table } from '../../../adapters/system/terminal.ts'
import { FAMILY_NAMES } from '../../../core/ip/index.ts'
import { NAME, type NodeResult, PORT, type TestPlan, type TestResult } from '../../../inspect/failover-test/index.ts'
import { diagnosisText, type Layout } from '../diagnose/text.ts'
import { MARKS } from '../marked-lines.ts'

export function planText({ settings: { namespace, family, pool }, pods }: TestPlan): string {
  return `The test creates these objects in namespace ${namespace}, and removes them at its end:
  the Service ${NAME}, with port ${PORT} on a free ${FAMILY_NAMES[family]} address of pool ${pool}
  an unprivileged Pod on ${pods.map(({ node }) => node).join(', ')}, which answers with the name of its node
  the Job ${NAME}, which removes both if this command is killed
`
}

export function resultText({ address, nodes, leftOut, verdict }: TestResult, layout: Layout): string {
  const [heading, ...rows] = table([
    ['NODE', 'SERVED', 'MOVED FROM', 'NEW CONNECTIONS FAILED', 'OPEN CONNECTION'],
    ...nodes.map(rowOf),
  ]).split('\n')
  const marked = rows.map((row, index) => `${style(...MARKS[nodes[index]!.status])} ${row}`)
  const problems = nodes.flatMap(({ node, problem, diagnosis }) => {
    if (problem === undefined) return []
    const found =
      diagnosis && `metallbctl diagnose found this meanwhile:\n${indented(diagnosisText(diagnosis, layout))}`
    return `${node}: ${problem}. ${found ?? ''}`.trimEnd()
  })
  const isBreakExpected = nodes.some(({ status, move }) => status === 'pass' && !move?.hasKeptConnection)
  const ending = [
    ...leftOut.map(({ nodes, reason }) => `Left out: ${nodes.join(', ')} (${reason}).`),
    ...(isBreakExpected ? ['Open connections are kept only with high availability, and within one subnet.'] : []),
    `The test has moved the address ${address}. It has killed no node, and does not show how soon a death is noticed.`,
    style(style(verdict.summary, MARKS[verdict.status][1]), 'bold'),
  ]
  return `\n${[[`  ${heading}`, ...marked].join('\n'), ...problems, ending.join('\n')].join('\n\n')}\n`
}

function rowOf({ node, hasServed, move }: NodeResult): string[] {
  const either = (value: boolean | undefined, yes: string, no: string) => (value === undefined ? '-' : value ? yes : no)
  const failed = move && `${hasServed ? 'for' : 'for at least'} ${(move.failedMs / 1000).toFixed(1)} s`
  const open = either(move?.hasKeptConnection, 'survived', 'broke')
  return [node, either(hasServed, 'yes', 'no'), move?.from ?? '-', failed ?? '-', open]
}

function indented(text: string): string {
  return text.trimEnd().replace(/^(?=.)/gm, '    ')
}
