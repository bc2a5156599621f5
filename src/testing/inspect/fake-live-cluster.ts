/** A running cluster as `metallbctl` reaches it, in memory: the API server, and the servers of MetalLB's Pods. */
import { WEBHOOK_CONFIGURATION } from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/kubernetes/object.ts'
import {
  ALL_TYPES,
  type ApiRequests,
  type LiveCluster,
  locate,
  SpeakerClient,
  type Watches,
} from '../../inspect/source/index.ts'
import { KubeError, type KubeErrorCode, type MetricsServer } from '../../ports/index.ts'
import { FakeKube } from '../kubernetes/fake-kube.ts'
import { FakeClock } from '../system/fake-clock.ts'

/** Every cluster begins with it, so that its installation is complete. */
export const WEBHOOKS: KubeObject = {
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingWebhookConfiguration',
  metadata: { name: WEBHOOK_CONFIGURATION },
}

/** The `spec` of a SubjectAccessReview. */
interface Review {
  readonly user: string
  readonly groups: string[]
  readonly resourceAttributes: { readonly verb: string; readonly resource?: string }
}

class ReviewingKube extends FakeKube {
  /** Answers SubjectAccessReviews. */
  allows: (review: Review) => boolean = () => true

  override async create<T extends KubeObject>(type: ResourceType<T>, object: T): Promise<T> {
    const created = await super.create(type, object)
    if (type.kind !== 'SubjectAccessReview') return created
    return { ...created, status: { allowed: this.allows((object as T & { spec: Review }).spec) } }
  }
}

export class FakeLiveCluster implements LiveCluster {
  readonly namespace = 'metallb-system'
  readonly kube = new ReviewingKube()
  readonly clock = new FakeClock()
  /** Requests to Pods, as `POD PATH`, and other requests to the API server, as `METHOD PATH`. */
  readonly requests: string[] = []
  /** The answer of a Pod: a text, or a value that is sent as JSON. Without one the connection is refused. */
  podAnswer: (server: MetricsServer, path: string) => unknown = () => undefined
  /** The answer to a request that is not about objects. */
  apiAnswer: (request: Parameters<ApiRequests['request']>[0]) => { status: number; text: string } = () => ({
    status: 404,
    text: '',
  })
  /** What a command in a Pod prints. Without an answer it fails. */
  podOutput: (pod: string, command: readonly string[]) => string | undefined = () => undefined

  readonly runInPod: LiveCluster['runInPod'] = async ({ name }, _container, command) => {
    const output = this.podOutput(name, command)
    return { isSuccess: output !== undefined, output: output ?? '' }
  }

  readonly http: ApiRequests = {
    request: async request => {
      this.requests.push(`${request.method} ${request.path}`)
      return this.apiAnswer(request)
    },
  }

  readonly speakers = new SpeakerClient({
    kube: this.kube,
    clock: this.clock,
    servers: {
      getPlain: () => Promise.reject(new Error('connection refused')),
      get: async (server, path) => {
        this.requests.push(`${server.name} ${path}`)
        const answer = await this.podAnswer(server, path)
        if (answer === undefined) throw new Error('connection refused')
        return typeof answer === 'string' ? answer : JSON.stringify(answer)
      },
    },
  })

  readonly watches: Watches = {
    open: async (type, options) => {
      await this.kube.list(type, options)
      return this.kube.informer(type)
    },
    errorOf: () => undefined,
  }

  constructor(objects: readonly KubeObject[] = []) {
    this.put(WEBHOOKS, ...objects)
  }

  put(...objects: KubeObject[]): void {
    for (const object of objects) this.kube.put(this.#typeOf(object), locate(object, this.namespace))
  }

  remove(object: KubeObject): void {
    this.kube.remove(this.#typeOf(object), locate(object, this.namespace).metadata)
  }

  /** From now on requests for these kinds fail, and no others. */
  refuse(code: KubeErrorCode, ...plurals: string[]): void {
    this.kube.fail = (verb, { plural }) => {
      if (plurals.includes(plural)) throw new KubeError(code, `cannot ${verb} ${plural}`)
    }
  }

  #typeOf({ kind }: KubeObject): ResourceType {
    return ALL_TYPES.find(type => type.kind === kind)!
  }
}
