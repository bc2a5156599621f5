/** Makes the cluster's configuration equal that of the values. */
import { jobs, type SecretResource, secrets } from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import { type Clock, type KubeApi, KubeError, sleep } from '../../ports/index.ts'
import { FIELD_MANAGER, KINDS, nameOf, SECRET } from './change.ts'
import { decide, warningsOf } from './decide.ts'
import type { Loss } from './loss.ts'
import type { Step } from './plan.ts'
import { type Entries, readRequest, type Settings } from './read.ts'

export interface ConfigureOptions extends Settings {
  readonly kube: KubeApi
  readonly clock: Clock
  /** A rollback takes no values, and so no consent. It counts as a run with unchanged entries. */
  readonly isRollback: boolean
  entriesIn(secret: SecretResource): Entries
  print(line: string): void
}

/** Less than the five minutes that Helm waits by default, so that the log has the reason when Helm fails. */
const MAX_WAIT_MS = 270_000
const RETRY_MS = 1000
const JOB_LABEL = 'metallb.io/job'

/** What one attempt passes on to the next. */
interface Progress {
  accepted?: readonly Loss[]
}

/**
 * Waits for CRDs, permissions and the webhook, which are installed with the Job.
 * @throws InvalidValues, LossRefused, KubeError
 */
export async function configure(options: ConfigureOptions): Promise<void> {
  const { clock, print } = options
  const deadline = clock.monotonic() + MAX_WAIT_MS
  const progress: Progress = {}
  let lastReason: string | undefined
  for (;;) {
    try {
      return await attempt(options, progress)
    } catch (error) {
      const mayPass = error instanceof KubeError && error.code !== 'INVALID' && !isDeniedByWebhook(error)
      if (!mayPass || clock.monotonic() >= deadline) throw error
      if (error.message !== lastReason) print(`Waiting: ${error.message}`)
      lastReason = error.message
      await sleep(clock, RETRY_MS)
    }
  }
}

async function attempt(options: ConfigureOptions, progress: Progress): Promise<void> {
  const { kube, namespace, print } = options
  await expireEarlierJobs(options)
  // It is read in each attempt, so that a Job that has waited does not undo a later upgrade.
  const secret = await kube.get(secrets, { namespace, name: SECRET })
  const { wanted, former } = options.entriesIn(secret)
  const request = await readRequest(kube, options, { wanted, former: options.isRollback ? wanted : former })
  for (const object of request.stored) await removeOwner(options, object)
  const decision = decide({ ...request, accepted: progress.accepted })
  progress.accepted = decision.accepted
  await carryOut(options, decision.steps)
  await kube.patch(secrets, secret.metadata, { type: 'merge', body: { data: { applied: secret.data!.objects } } })
  for (const warning of warningsOf(decision)) print(`Warning: ${warning}`)
}

async function carryOut({ kube, print }: ConfigureOptions, steps: readonly Step[]): Promise<void> {
  await dryRun(kube, steps)
  for (const { action, object } of steps) {
    if (action === 'apply') await apply(kube, object)
    else await kube.delete(typeOf(object), object.metadata, { uid: object.metadata.uid })
    print(`${nameOf(object)} ${action === 'apply' ? 'applied' : 'deleted'}`)
  }
}

/** With `kubectl apply`, a return to former values would find their finished Job, and run nothing. */
async function expireEarlierJobs({ kube, namespace }: ConfigureOptions): Promise<void> {
  const body = { spec: { ttlSecondsAfterFinished: 0 } }
  for (const { metadata, status } of await kube.list(jobs, { namespace, labelSelector: `${JOB_LABEL}=configure` }))
    if (status?.succeeded || status?.failed) await kube.patch(jobs, metadata, { type: 'merge', body })
}

/** Release 0.4.0 made the Secret the owner of its objects, so Kubernetes would delete them with it. */
async function removeOwner({ kube, print }: ConfigureOptions, object: KubeObject): Promise<void> {
  const { ownerReferences: owners, resourceVersion } = object.metadata
  const ownerReferences = owners?.filter(({ kind, name }) => kind !== 'Secret' || name !== SECRET)
  if (ownerReferences?.length === owners?.length) return
  const body = { metadata: { resourceVersion, ownerReferences } }
  try {
    await kube.patch(typeOf(object), object.metadata, { type: 'merge', body })
  } catch (error) {
    // The webhook admits no write to an invalid object, and these values may be its repair.
    if (!isDeniedByWebhook(error)) throw error
    print(`Warning: the Secret ${SECRET} still owns ${nameOf(object)}: ${(error as Error).message}`)
  }
}

/** The API server has rules of its own, such as immutable fields. They must not stop a change that is half done. */
async function dryRun(kube: KubeApi, steps: readonly Step[]): Promise<void> {
  for (const { object, needsEarlierSteps } of steps.filter(({ action }) => action === 'apply')) {
    try {
      await apply(kube, object, { dryRun: 'All' })
    } catch (error) {
      if (!(needsEarlierSteps && isDeniedByWebhook(error))) throw error
    }
  }
}

function apply(kube: KubeApi, body: KubeObject, options: { dryRun?: 'All' } = {}) {
  return kube.patch(typeOf(body), body.metadata, {
    type: 'apply',
    body,
    fieldManager: FIELD_MANAGER,
    force: true,
    ...options,
  })
}

function typeOf(object: KubeObject): ResourceType {
  return KINDS.find(({ kind }) => kind === object.kind)!
}

/** Only its text tells a denial from a missing permission. */
function isDeniedByWebhook(error: unknown): boolean {
  return error instanceof KubeError && error.message.includes('denied the request')
}
