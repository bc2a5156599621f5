/** The events and conditions of a Service name no Service of another namespace, and no such namespace. */
import type { Service } from '../kubernetes/service.ts'
import type { Reason } from '../reasons/reason.ts'

export const FOREIGN_SERVICE = 'a Service in another namespace'

/** `key` is `namespace/name` of another Service. */
export function isForeign(key: string, { namespace }: Service): boolean {
  return !key.startsWith(`${namespace}/`)
}

/** How the events of `service` call the other Service. */
export function nameForTenant(key: string, service: Service): string {
  return isForeign(key, service) ? FOREIGN_SERVICE : key
}

/** A reason of `service` that another Service causes. Its message follows the name of that one. */
export function causedBy(key: string, service: Service, reason: Reason): Reason {
  const [namespace, name] = key.split('/') as [string, string]
  return {
    ...reason,
    object: { kind: 'Service', namespace, name },
    ...(isForeign(key, service) && { forTenant: `${FOREIGN_SERVICE} ${reason.message}` }),
  }
}
