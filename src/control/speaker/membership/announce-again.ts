import type { View } from './view.ts'

/** Whether a node counts now whose speaker has been running without being counted here. */
export function hasReunion(before: View, after: View): boolean {
  return [...after.members].some(node => !before.members.has(node) && !before.expected.has(node))
}

/** Whether another speaker has made a new request. */
export function hasRequest(before: View, after: View, self: string): boolean {
  return [...after.listed].some(
    ([node, { announceRequest }]) =>
      node !== self && announceRequest !== undefined && announceRequest !== before.listed.get(node)?.announceRequest,
  )
}
