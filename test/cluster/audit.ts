/** The requests of MetalLB's accounts, from the audit log of the API server. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { dir } from '../framework/kubernetes/cluster.ts'
import { AUDIT_LOG } from '../framework/kubernetes/setup/components.ts'

interface AuditEvent {
  readonly verb: string
  readonly requestURI: string
  readonly user: { readonly username: string }
  readonly objectRef?: { readonly resource: string; readonly subresource?: string }
  readonly responseStatus?: { readonly code: number }
}

const CREATED = 201
const FORBIDDEN = 403

/** The last line may be unfinished. */
const lines = () =>
  readFileSync(join(dir, 'node1', AUDIT_LOG), 'utf8')
    .split('\n')
    .slice(0, -1)

/** Knows the requests since it was made. */
export class Audit {
  readonly #start = lines().length

  /** Texts such as `patch services/status`. */
  usedBy(account: string): Set<string> {
    const own = this.#events().filter(({ user }) => user.username.endsWith(`:${account}`))
    return new Set(own.flatMap(permissionsOf))
  }

  denied(): string[] {
    return this.#events()
      .filter(({ responseStatus }) => responseStatus?.code === FORBIDDEN)
      .map(({ user, verb, requestURI }) => `${user.username} ${verb} ${requestURI}`)
  }

  #events(): AuditEvent[] {
    return lines()
      .slice(this.#start)
      .map(line => JSON.parse(line))
  }
}

function permissionsOf({ verb, requestURI, objectRef, responseStatus }: AuditEvent): string[] {
  if (objectRef === undefined) return []
  const resource = [objectRef.resource, objectRef.subresource].filter(Boolean).join('/')
  // Server-side apply is a patch, and also needs `create` for a new object.
  const verbs = responseStatus?.code === CREATED ? [verb, 'create'] : [verb]
  // A server that streams no lists would have got a list request.
  if (requestURI.includes('sendInitialEvents=true')) verbs.push('list')
  return verbs.map(name => `${name} ${resource}`)
}
