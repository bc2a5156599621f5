/** The controller's event about another controller that rewrites the status of a Service. `metallbctl` reads it. */

export const STATUS_CONTESTED = 'StatusContested'

/** A loadBalancerClass is no remedy for all: k3s empties the status of a Service that has one. */
export const CONFLICT_REMEDY = 'turn it off (k3s: --disable=servicelb)'

export function conflictText(manager: string | undefined): string {
  const who = manager === undefined ? 'another controller' : `another controller (${manager})`
  return `${who} keeps replacing the addresses in the status of this service: ${CONFLICT_REMEDY}`
}
