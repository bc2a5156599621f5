/** An operator with small manifests, on an API server in memory whose rollouts end when the test says so. */
import { type BgpBackend, daemonSets, deployments, type MetalLBSpec, metalLBs, namespaces } from '../../api/index.ts'
import { type Flavours, Operator, type OperatorOptions, type OperatorSettings } from '../../control/operator/index.ts'
import { type KubeObject, type ObjectRef, objectKey, type ResourceType } from '../../core/kubernetes/object.ts'
import { KubeError, type Patch } from '../../ports/index.ts'
import { object } from '../kubernetes/cluster-objects.ts'
import { FakeKube } from '../kubernetes/fake-kube.ts'
import { FakeClock } from '../system/fake-clock.ts'
import { FakeLog } from '../system/fake-log.ts'

export const NAMESPACE = 'lb'

export const SETTINGS: OperatorSettings = {
  namespace: NAMESPACE,
  images: {},
  bgpBackend: 'native',
  frrK8sNamespace: 'frr-k8s-system',
  tls: {},
}

/** What the manifests give the containers of our programs. */
export const BURSTABLE = { limits: { memory: '2Gi' }, requests: { memory: '0' } }

const named = (name: string, app = 'metallb') => ({ name, namespace: 'metallb-system', labels: { app } })

function workload(kind: string, metadata: KubeObject['metadata'], pod: object): KubeObject {
  const selector = { matchLabels: { component: metadata.name } }
  return object('apps/v1', kind, metadata, { spec: { selector, template: { metadata: {}, spec: pod } } })
}

function flavour(backend: BgpBackend): KubeObject[] {
  const args = ['--port=9120', '--log-level=info']
  const env = [{ name: 'METALLB_BGP_TYPE', value: backend }]
  const speaker = {
    name: 'speaker',
    image: 'placeholder.invalid/metallb-ts/speaker:1',
    args,
    env,
    resources: BURSTABLE,
  }
  const controller = {
    name: 'controller',
    image: 'placeholder.invalid/metallb-ts/controller:1',
    args,
    resources: BURSTABLE,
  }
  const webhooks = [{ clientConfig: { service: { namespace: 'metallb-system', name: 'webhook' } } }]
  return [
    object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', { name: 'webhooks' }, { webhooks }),
    workload('DaemonSet', named('speaker'), { containers: [speaker, { name: 'sidecar', image: 'sidecar' }] }),
    workload('Deployment', named('controller'), { containers: [controller] }),
    object('v1', 'ConfigMap', named('settings')),
    object('v1', 'ServiceAccount', named('speaker')),
  ]
}

const FRR_K8S = workload('DaemonSet', named('frr-k8s-daemon', 'frr-k8s'), {
  containers: [
    { name: 'controller', image: 'frr-k8s:1', args: ['--log-level=info'] },
    { name: 'frr', image: 'frr:1' },
  ],
})

const AGENT = { name: 'return-path', image: 'placeholder.invalid/metallb-ts/speaker:1', resources: BURSTABLE }

export const FLAVOURS: Flavours = {
  native: flavour('native'),
  frr: flavour('frr'),
  'frr-k8s': [...flavour('frr-k8s'), FRR_K8S],
  'return-path': [workload('DaemonSet', named('return-path'), { containers: [AGENT] })],
}

type Stored = KubeObject & { spec?: object; status?: object; metadata: { managedFields?: { manager: string }[] } }

/** Adds server-side apply. All fields conflict with those of another manager, and a new spec is a new generation. */
class ApplyingKube extends FakeKube {
  override async patch<T extends KubeObject>(type: ResourceType<T>, ref: ObjectRef, patch: Patch, part?: 'status') {
    if (patch.type !== 'apply') return super.patch(type, ref, patch, part)
    await null
    this.calls.push(`apply ${type.plural} ${objectKey(ref)}`)
    this.fail('apply', type, ref)
    const before = this.peek(type, ref) as Stored | undefined
    if (!patch.force && before?.metadata.managedFields?.some(({ manager }) => manager !== patch.fieldManager))
      throw new KubeError('CONFLICT', 'Apply failed with 1 conflict', { status: 409 })
    const body = patch.body as Stored
    const isSame = before !== undefined && JSON.stringify(before.spec) === JSON.stringify(body.spec)
    const metadata = {
      ...body.metadata,
      generation: (before?.metadata.generation ?? 0) + (isSame ? 0 : 1),
      managedFields: [{ manager: patch.fieldManager }],
    }
    return this.put(type, { ...body, metadata, status: before?.status } as KubeObject as T)
  }
}

export class OperatorSetup {
  readonly kube = new ApplyingKube()
  readonly clock = new FakeClock()
  readonly log = new FakeLog()
  operator!: Operator

  constructor() {
    this.kube.put(namespaces, { metadata: { name: NAMESPACE, uid: 'uid-namespace' } })
  }

  /** Starts an operator that does not lead yet. `caches` replace those that follow the API server. */
  start(caches: Partial<OperatorOptions['sources']> = {}): Operator {
    const { kube, clock, log } = this
    const sources = {
      metalLBs: kube.informer(metalLBs),
      deployments: kube.informer(deployments),
      daemonSets: kube.informer(daemonSets),
      ...caches,
    }
    this.operator = new Operator({ kube, clock, log, flavours: FLAVOURS, settings: SETTINGS, sources })
    this.operator.start()
    return this.operator
  }

  /** Replaces the operator by one that leads. Like all steps, it resolves when the operator has nothing left to do. */
  async lead(caches?: Partial<OperatorOptions['sources']>): Promise<void> {
    await this.operator?.stop()
    this.start(caches).setActive(true)
    await this.#idle()
  }

  /** Creates or changes a MetalLB resource. */
  async request(spec: MetalLBSpec | undefined, name = 'metallb'): Promise<void> {
    const status = this.kube.peek(metalLBs, { namespace: NAMESPACE, name })?.status
    this.kube.put(metalLBs, { metadata: { namespace: NAMESPACE, name, uid: `uid-${name}` }, spec, status })
    await this.#idle()
  }

  /** The Pods of these workloads become up to date and available. */
  async rollOut(...names: string[]): Promise<void> {
    const pods = { replicas: 1, updatedReplicas: 1, availableReplicas: 1 }
    const nodes = { desiredNumberScheduled: 3, updatedNumberScheduled: 3, numberAvailable: 3 }
    for (const name of names) {
      const type: ResourceType = name === 'controller' ? deployments : daemonSets
      const present = this.kube.peek(type, { namespace: NAMESPACE, name })!
      const status = { ...(type === deployments ? pods : nodes), observedGeneration: present.metadata.generation }
      this.kube.put(type, { ...present, status } as KubeObject)
    }
    await this.#idle()
  }

  async advance(ms: number): Promise<void> {
    this.clock.advance(ms)
    await this.#idle()
  }

  /** The work queue catches what a step throws, and a status that is not written would look like one that stays. */
  async #idle(): Promise<void> {
    await this.operator?.whenIdle()
    const thrown = this.log.lines.find(({ fields }) => fields.op === 'queue')
    if (thrown !== undefined) throw thrown.fields.error
  }

  /** The names of all Deployments and DaemonSets, sorted. */
  workloads(): string[] {
    const all = [...this.kube.informer(deployments).list(), ...this.kube.informer(daemonSets).list()]
    return all.map(({ metadata }) => metadata.name).sort()
  }

  /** The conditions that are true, as `Degraded InvalidSpec: the message`. */
  conditions(name = 'metallb'): string[] {
    const { conditions = [] } = this.kube.peek(metalLBs, { namespace: NAMESPACE, name })?.status ?? {}
    return conditions
      .filter(({ status }) => status === 'True')
      .map(({ type, reason, message }) => `${type} ${reason}${message && `: ${message}`}`)
  }

  /** The requests that changed something since the last call. */
  takeWrites(): string[] {
    return this.kube.calls.splice(0).filter(call => !/^(get|list) /.test(call))
  }
}

/** An operator that has installed MetalLB, whose Pods all run. */
export async function installed(spec: MetalLBSpec = {}): Promise<OperatorSetup> {
  const setup = new OperatorSetup()
  await setup.request(spec)
  await setup.lead()
  await setup.rollOut(...setup.workloads())
  setup.takeWrites()
  setup.log.lines.length = 0
  return setup
}
