/** Checks the MetalLB resource, which says what the operator installs. */
import { checkSchema, METALLB_NAME, type MetalLBResource, metalLBs, type SchemaFinding } from '../../api/index.ts'
import { problemsOf } from '../../control/operator/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { withoutNulls } from '../files/index.ts'

export function isForOperator({ apiVersion, kind }: KubeObject): boolean {
  return kind === metalLBs.kind && String(apiVersion).startsWith(`${metalLBs.group}/`)
}

/** What the API server would refuse, or else what the operator would. */
export function operatorFindings(object: MetalLBResource): SchemaFinding[] {
  const findings = checkSchema(object)
  if (findings.some(({ severity }) => severity === 'error')) return findings
  const name = { path: 'metadata.name', message: `the MetalLB resource must be named ${METALLB_NAME}` }
  const refused = [
    ...(object.metadata.name === METALLB_NAME ? [] : [name]),
    ...problemsOf(withoutNulls(object.spec ?? {})).map(message => ({ path: 'spec', message })),
  ]
  return [...findings, ...refused.map(finding => ({ ...finding, severity: 'error' as const }))]
}
