/** The requests of MetalLB's accounts, from the audit log of the API server. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { dir } from '../../framework/kubernetes/cluster.ts'
import { AUDIT_LOG } from '../../framework/kubernetes/setup/components.ts'

interface AuditEvent {
  readonly stage: string
  readonly stageTimestamp: string
  readonly verb: string
  readonly requestURI: string
  readonly user: { readonly username: string }
  readonly objectRef?: { readonly resource: string; readonly subresource?: string }
  readonly responseStatus?: { readonly code: number }
}

const OK = 200
const CREATED = 201
const FORBIDDEN = 403

/** The last line may be unfinished. */
const lines = (server: string) =>
  readFileSync(join(dir, server, AUDIT_LOG), 'utf8')
    .split('\n')
    .slice(0, -1)

/** Knows the requests to one server since it was made. */
export class Audit {
  readonly #server: string
  readonly #start: number

  constructor(server = 'node1') {
    this.#server = server
    this.#start = lines(server).length
  }

  /** Texts such as `patch services/status`. */
  usedBy(account: string): Set<string> {
    return new Set(this.#eventsOf(account).flatMap(permissionsOf))
  }

  /** When the requests with this permission succeeded, in milliseconds since 1970. */
  timesOf(account: string, permission: string): number[] {
    return this.#eventsOf(account)
      .filter(event => event.responseStatus?.code === OK && permissionsOf(event).includes(permission))
      .map(({ stageTimestamp }) => Date.parse(stageTimestamp))
  }

  /** The paths of the lists and watches that have begun, with their queries. */
  readsOf(account: string): string[] {
    return this.#eventsOf(account)
      .filter(({ verb, stage }) => verb === 'list' || (verb === 'watch' && stage === 'ResponseStarted'))
      .map(({ requestURI }) => requestURI)
  }

  denied(): string[] {
    return this.#events()
      .filter(({ responseStatus }) => responseStatus?.code === FORBIDDEN)
      .map(({ user, verb, requestURI }) => `${user.username} ${verb} ${requestURI}`)
  }

  #eventsOf(account: string): AuditEvent[] {
    return this.#events().filter(({ user }) => user.username.endsWith(`:${account}`))
  }

  #events(): AuditEvent[] {
    return lines(this.#server)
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
