import { byAge, type Service } from '../kubernetes/service.ts'
import type { Allocator } from './allocator.ts'
import { choiceOf } from './request.ts'
import { canReturn } from './returning.ts'

/**
 * The order in which Services are reconciled after a start or a change of pools. First come those that hold an address,
 * then those that request addresses, those that can have their last address again, and those that request a pool, so
 * that no other Service takes what they want. Among equals, Services that lost their address come first, then the
 * oldest.
 */
export function allocationOrder(allocator: Allocator, services: readonly Service[]): Service[] {
  const turns = services.map(service => {
    const shows = service.ingress.length > 0
    return { service, turn: 2 * rankOf(allocator, service) + (shows ? 0 : 1) }
  })
  return turns.sort((a, b) => a.turn - b.turn || byAge(a.service, b.service)).map(({ service }) => service)
}

function rankOf(allocator: Allocator, service: Service): number {
  if (allocator.allocationOf(service.key) !== undefined) return 0
  const choice = choiceOf(service)
  if (choice === 0) return 1
  return canReturn(allocator, service) ? 2 : 2 + choice
}
