/** Evaluates the NetworkPolicies of MetalLB's namespace, because nothing enforces them in the test clusters. */
import assert from 'node:assert/strict'
import { type LabelSelector, selectorMatches } from '../../../src/core/kubernetes/labels.ts'
import { kubectl } from '../../framework/kubernetes/cluster.ts'

interface Rule {
  readonly ports?: readonly { readonly port: number | string }[]
}

interface Policy {
  readonly podSelector: LabelSelector
  readonly policyTypes: readonly string[]
  readonly ingress?: readonly Rule[]
  readonly egress?: readonly Rule[]
}

interface Pod {
  readonly metadata: { readonly labels: Record<string, string> }
  readonly spec: { readonly containers: readonly { readonly ports?: { name: string; containerPort: number }[] }[] }
}

const items = async (...args: string[]) => JSON.parse(await kubectl('get', ...args, '--output=json')).items

/** Whether a Pod of the component may accept connections on the port, or open them to it. */
export async function allows(component: string, direction: 'Ingress' | 'Egress', port: number): Promise<boolean> {
  const [pod]: [Pod] = await items('pods', `--selector=component=${component}`)
  const policies: Policy[] = (await items('networkpolicies')).map(({ spec }: { spec: Policy }) => spec)
  const isolating = policies.filter(
    ({ podSelector, policyTypes }) =>
      policyTypes.includes(direction) && selectorMatches(podSelector, pod.metadata.labels),
  )
  const rules = isolating.flatMap(({ ingress, egress }) => (direction === 'Ingress' ? ingress : egress) ?? [])
  assert.ok(!rules.some(rule => 'from' in rule || 'to' in rule), 'only rules without peers can be evaluated')
  const ownPorts = direction === 'Ingress' ? pod.spec.containers.flatMap(({ ports = [] }) => ports) : []
  const name = ownPorts.find(({ containerPort }) => containerPort === port)?.name
  const admits = ({ ports }: Rule) => ports?.some(one => one.port === port || one.port === name) ?? true
  return isolating.length === 0 || rules.some(admits)
}
