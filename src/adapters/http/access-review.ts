/** Checks by TokenReview and SubjectAccessReview who may request a path. Caches the results. */
import { createHash } from 'node:crypto'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import {
  type Clock,
  isTransient,
  type KubeApi,
  KubeError,
  type LogFields,
  type Logger,
  type Random,
  sleep,
} from '../../ports/index.ts'

interface UserInfo {
  username?: string
  uid?: string
  groups?: string[]
  extra?: Record<string, string[]>
}

interface TokenReview extends Partial<KubeObject> {
  spec: { token: string }
  status?: { authenticated?: boolean; user?: UserInfo; error?: string }
}

interface SubjectAccessReview extends Partial<KubeObject> {
  spec: {
    user?: string
    uid?: string
    groups?: string[]
    extra?: Record<string, string[]>
    nonResourceAttributes: { path: string; verb: string }
  }
  status?: { allowed?: boolean; reason?: string }
}

const tokenReviews = reviewType('authentication.k8s.io', 'TokenReview')
const subjectAccessReviews = reviewType('authorization.k8s.io', 'SubjectAccessReview')

function reviewType(group: string, kind: string): ResourceType {
  return { group, version: 'v1', kind, plural: `${kind.toLowerCase()}s`, namespaced: false }
}

export interface AccessReviewOptions {
  readonly api: KubeApi
  readonly clock: Clock
  readonly random: Random
  readonly log: Logger
  /**
   * The name of our own service account. It needs no permission, because it can read the same data from the API server.
   */
  readonly self?: string
}

/** `ok`, or the answer to send instead. */
export type AccessDecision =
  'ok' | { readonly status: 401 | 403 | 500; readonly text: string; readonly isReviewForbidden?: true }
/** With `audit`, the user and the decision are logged beside its fields. */
export type Authorize = (
  token: string | undefined,
  verb: string,
  path: string,
  audit?: LogFields,
) => Promise<AccessDecision>

const TOKEN_MS = 60_000
const ALLOW_MS = 300_000
const DENY_MS = 30_000
const CACHE_SIZE = 1024
const RETRY_STEPS = 5
const RETRY_FIRST_MS = 500
/** Less than the ten seconds for which Prometheus and metallbctl wait, so that they get the error. */
const REVIEW_MS = 8000

export function reviewAccess(options: AccessReviewOptions): Authorize {
  const users = new ExpiringCache<UserInfo | undefined>(options.clock)
  const verdicts = new ExpiringCache<boolean>(options.clock)
  return async (token, verb, path, audit) => {
    if (token === undefined) return { status: 401, text: 'Unauthorized' }
    const user = await users
      .get(hash(token), () => authenticate(options, token))
      .catch(failed(options.log, 'TokenReview'))
    if (typeof user === 'string') return unchecked(user, 'Authentication failed')
    if (user === undefined) return { status: 401, text: 'Unauthorized' }
    const isSelf = options.self !== undefined && user.username === options.self
    const key = hash(JSON.stringify([user, verb, path]))
    const allowed =
      isSelf ||
      (await verdicts
        .get(key, () => mayDo(options, user, verb, path))
        .catch(failed(options.log, 'SubjectAccessReview')))
    if (typeof allowed === 'string') return unchecked(allowed, `Authorization for user ${user.username} failed`)
    options.log.recovered({ op: 'authorizeScrape' }, 'reviews work again')
    if (audit !== undefined) {
      // The API server's audit log has this ID where it records who requested the token of a service account.
      const credential = user.extra?.['authentication.kubernetes.io/credential-id']?.[0]
      const who = { user: user.username, ...(credential && { credential }) }
      options.log.info({
        op: 'audit',
        ...who,
        verb,
        path,
        ...audit,
        msg: allowed ? 'request allowed' : 'request denied',
      })
    }
    return allowed ? 'ok' : { status: 403, text: `Authorization denied for user ${user.username}` }
  }
}

type Failure = 'forbidden' | 'failed'

function failed(log: Logger, review: string): (error: unknown) => Failure {
  return error => {
    if (error instanceof KubeError && error.code === 'FORBIDDEN') {
      const msg = 'no permission to check callers: bind the ClusterRole system:auth-delegator to this ServiceAccount'
      log.warn({ op: 'authorizeScrape', review, reason: error.message, error, msg })
      return 'forbidden'
    }
    log.error({ op: 'authorizeScrape', review, error, msg: 'review failed' })
    return 'failed'
  }
}

function unchecked(failure: Failure, text: string): AccessDecision {
  return { status: 500, text, ...(failure === 'forbidden' && { isReviewForbidden: true }) }
}

async function authenticate(options: AccessReviewOptions, token: string): Promise<Kept<UserInfo | undefined>> {
  const review: TokenReview = { spec: { token } }
  const { status } = (await create(options, tokenReviews, review)) as TokenReview
  const user = status?.authenticated === true ? (status.user ?? {}) : undefined
  return { value: user, forMs: TOKEN_MS }
}

async function mayDo(options: AccessReviewOptions, user: UserInfo, verb: string, path: string): Promise<Kept<boolean>> {
  const { username, uid, groups, extra } = user
  const review: SubjectAccessReview = {
    spec: { user: username, uid, groups, extra, nonResourceAttributes: { path, verb } },
  }
  const { status } = (await create(options, subjectAccessReviews, review)) as SubjectAccessReview
  const allowed = status?.allowed === true
  return { value: allowed, forMs: allowed ? ALLOW_MS : DENY_MS }
}

function create(options: AccessReviewOptions, type: ResourceType, review: object): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const giveUp = () => reject(new Error(`the API server gives no answer within ${REVIEW_MS / 1000} s`))
    const timer = options.clock.after(REVIEW_MS, giveUp)
    createWithRetries(options, type, review)
      .finally(() => timer.cancel())
      .then(resolve, reject)
  })
}

/**
 * Up to five attempts within `REVIEW_MS`. The delay starts at 500 ms and grows by 1.5, with up to a fifth at random.
 */
async function createWithRetries(
  { api, clock, random }: AccessReviewOptions,
  type: ResourceType,
  review: object,
): Promise<unknown> {
  const endMs = clock.monotonic() + REVIEW_MS
  for (let step = 1; ; step++) {
    try {
      return await api.create(type, { metadata: { name: '' }, ...review } as KubeObject)
    } catch (error) {
      const delayMs = RETRY_FIRST_MS * 1.5 ** (step - 1) * (1 + random.next() / 5)
      if (step === RETRY_STEPS || !isTransient(error) || clock.monotonic() + delayMs > endMs) throw error
      await sleep(clock, delayMs)
    }
  }
}

/** Hashes the key, so that no tokens or users are stored. */
function hash(text: string): string {
  return createHash('sha256').update(text).digest('base64')
}

interface Kept<V> {
  readonly value: V
  readonly forMs: number
}

/** Caches results for a while. Simultaneous calls share one request. Failures are not cached. */
class ExpiringCache<V> {
  readonly #clock: Clock
  readonly #entries = new Map<string, { answer: Promise<V>; untilMs: number }>()

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get(key: string, load: () => Promise<Kept<V>>): Promise<V> {
    const known = this.#entries.get(key)
    if (known !== undefined && this.#clock.monotonic() < known.untilMs) return known.answer
    const entry = { answer: this.#load(key, load), untilMs: Number.POSITIVE_INFINITY }
    this.#entries.delete(key)
    this.#entries.set(key, entry)
    if (this.#entries.size > CACHE_SIZE) this.#entries.delete(this.#entries.keys().next().value!)
    return entry.answer
  }

  async #load(key: string, load: () => Promise<Kept<V>>): Promise<V> {
    try {
      await null // so that the entry is stored first
      const { value, forMs } = await load()
      const entry = this.#entries.get(key)
      if (entry !== undefined) entry.untilMs = this.#clock.monotonic() + forMs
      return value
    } catch (error) {
      this.#entries.delete(key)
      throw error
    }
  }
}
