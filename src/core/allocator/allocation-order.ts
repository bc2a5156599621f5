import { byAge, type Service } from '../service.ts'
import type { Allocator } from './allocator.ts'
import { choiceOf } from './request.ts'

/**
 * The order in which Services are reconciled after a start or a change of pools. First come those that hold an address,
 * then those that request addresses, then those that request a pool, so that no other Service takes what they request.
 * Among equals, Services that lost their address come first, then the oldest.
 */
export function allocationOrder(allocator: Allocator, services: readonly Service[]): Service[] {
  const turns = services.map(service => {
    const holds = allocator.allocationOf(service.key) !== undefined
    const shows = service.ingress.length > 0
    return { service, turn: (holds ? 0 : 2 + 2 * choiceOf(service)) + (shows ? 0 : 1) }
  })
  return turns.sort((a, b) => a.turn - b.turn || byAge(a.service, b.service)).map(({ service }) => service)
}
