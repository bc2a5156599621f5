/** What heartbeats tell memberlist about the paths between nodes. */
import type { DirectEvidence } from '../../../ports/index.ts'

/** A node that sends heartbeats but does not receive them has to answer probes. */
export function hasHeartbeat(evidence: DirectEvidence | undefined): boolean {
  return evidence?.state === 'alive' && evidence.doesNotHear.length === 0
}

/** Whether this node hears the helper, and nothing says that helper and target miss each other. */
export function canRelay(
  helper: string,
  target: string,
  evidenceOf: (node: string) => DirectEvidence | undefined,
): boolean {
  const { confirmedBy = [], doesNotHear = [] } = evidenceOf(target) ?? {}
  return hasHeartbeat(evidenceOf(helper)) && !confirmedBy.includes(helper) && !doesNotHear.includes(helper)
}
