/** Services that no node announces only because of a label, e.g. in a cluster with control plane nodes only. */
import { EXCLUDE_LABEL } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'

export function isExclusion({ code }: Reason): boolean {
  return code === 'nodeLabeledExcludeBalancers'
}

/**
 * The reason for a Service that is not announced only because of labels. `object` is the first of the labelled nodes;
 * that node writes the event. Empty if `node` is not labelled.
 */
export function skippedByLabel(labelled: readonly string[], node: string): Reason[] {
  const [first, ...others] = [...labelled].sort()
  if (first === undefined || !labelled.includes(node)) return []
  const who = others.length === 0 ? `node ${first} has` : `nodes ${[first, ...others].join(', ')} have`
  const message =
    `no node is left to announce it: ${who} the label ${EXCLUDE_LABEL}; ` +
    'remove it, or run the speakers with --ignore-exclude-lb'
  return [{ code: 'announceSkipped', message, object: { kind: 'Node', name: first } }]
}
