/** Lists where ours is worse than upstream, or breaks a guarantee. */
import { COMPARED_CLUSTERS } from './clusters.ts'
import { brokenGuarantees } from './guarantees.ts'
import { type Difference, type EventResult, type Measurement, type Phase, type Service, whyWorse } from './results.ts'
import { INSTALLATION_TITLES } from './titles.ts'
import { isTolerated } from './tolerated.ts'

export function serviceTitleOf({ protocol, policy, isIngress, isOnOtherNode }: Service): string {
  if (isIngress) return 'ingress'
  return `${protocol === 'bgp' ? 'BGP' : 'layer 2'}, ${policy}${isOnOtherNode ? ', on another node' : ''}`
}

const titleOf = (event: string, { name }: Phase) => (name === 'return' ? `${event}, return` : event)

export function reasonsOf(ours: Measurement, phase: Phase, result: EventResult): Difference[] {
  const upstream = phase.measurements.find(
    one => one.installation === 'upstream' && serviceTitleOf(one) === serviceTitleOf(ours),
  )!
  return [...whyWorse(ours, upstream, stallsByChance(ours, phase, result)), ...brokenGuarantees(result, phase, ours)]
}

/**
 * An address can return to a node before kube-proxy has written the rules for its first Pod. In iptables mode, the rule
 * that drops the Service's packets goes some milliseconds before the one that translates them comes. A packet in
 * between leaves a conntrack entry without translation, so its connection never reaches a Pod that would reset it.
 */
function stallsByChance({ installation, policy }: Measurement, phase: Phase, { cluster }: EventResult): boolean {
  const usesIptables = COMPARED_CLUSTERS.some(({ name, proxy }) => name === cluster && proxy === 'iptables')
  return usesIptables && phase.name === 'return' && policy === 'Local' && installation === 'default'
}

export function failuresOf(result: EventResult): string[] {
  const { cluster, event, error } = result
  if (error !== undefined) return [`${cluster}, ${event}: not measured: ${error}`]
  return linesOf(result, (ours, difference) => !isTolerated(result, ours, difference))
}

/** Where ours is worse for a known reason, which does not fail the test. */
export function toleratedOf(result: EventResult): string[] {
  return linesOf(result, (ours, difference) => isTolerated(result, ours, difference))
}

function linesOf(result: EventResult, isWanted: (ours: Measurement, difference: Difference) => boolean): string[] {
  const { cluster, event, phases } = result
  return phases.flatMap(phase =>
    phase.measurements.flatMap(one => {
      const installation = INSTALLATION_TITLES[one.installation]
      const where = `${cluster}, ${titleOf(event, phase)} (${installation}, ${serviceTitleOf(one)})`
      return reasonsOf(one, phase, result)
        .filter(difference => isWanted(one, difference))
        .map(({ text }) => `${where}: ${text}`)
    }),
  )
}
