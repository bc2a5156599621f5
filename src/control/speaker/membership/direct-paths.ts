/** What heartbeats tell memberlist about the paths between nodes. */
import type { DirectEvidence } from '../../../ports/index.ts'

type EvidenceOf = (node: string) => DirectEvidence | undefined

/** The node's heartbeats arrive, and say that it misses this node and others. It may receive nothing at all. */
export function isDeaf(evidence: DirectEvidence | undefined): boolean {
  return evidence?.state === 'alive' && evidence.mayNotReceive === true
}

/** A node that sends heartbeats but does not receive them has to answer probes. */
export function hasHeartbeat(evidence: DirectEvidence | undefined): boolean {
  return evidence?.state === 'alive' && !isDeaf(evidence)
}

/** Whether the heartbeats of the node say that those of the other do not arrive. */
export function misses(node: string, other: string, evidenceOf: EvidenceOf): boolean {
  return Boolean(evidenceOf(other)?.confirmedBy.includes(node) || evidenceOf(node)?.doesNotHear.includes(other))
}

/** Whether this node hears the helper, and nothing says that helper and target miss each other. */
export function canRelay(helper: string, target: string, evidenceOf: EvidenceOf): boolean {
  const isMissedByTarget = evidenceOf(target)?.doesNotHear.includes(helper)
  return hasHeartbeat(evidenceOf(helper)) && !misses(helper, target, evidenceOf) && !isMissedByTarget
}
