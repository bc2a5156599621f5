/** One node. Its kernel, its kubelet, its kube-proxy and its speaker fail separately. */
import { pods, serviceL2Statuses } from '../../../src/api/index.ts'
import { startAll, stopAll } from '../../../src/apps/tasks.ts'
import { formatAddress } from '../../../src/core/ip/index.ts'
import { KUBELET_PORT, type PortAnswer, type PortProbe } from '../../../src/ports/index.ts'
import { ENDS_PROGRAMS, POWER_OFF } from '../../framework/faults/kinds.ts'
import { ApiClient } from '../kubernetes/api-client.ts'
import type { ControlPlane } from '../kubernetes/control-plane.ts'
import { speakerPod } from '../kubernetes/objects.ts'
import { NeighborHost } from '../network/neighbor-host.ts'
import { address6Of, addressOf } from '../network/plan.ts'
import { Process } from '../process.ts'
import type { World } from '../world.ts'
import { KubeProxy } from './kube-proxy.ts'
import { NodeAgent } from './node-agent.ts'
import { buildSpeaker, type SpeakerProgram } from './speaker.ts'
import { buildUpstreamSpeaker } from './upstream.ts'

/** `terminationGracePeriodSeconds` of the manifests. */
const GRACE_MS = 2000

interface RunningSpeaker extends SpeakerProgram {
  readonly process: Process
  readonly api: ApiClient
  isStopping?: boolean
}

export class Machine {
  readonly name: string
  readonly kubeProxy: KubeProxy
  readonly agent: NodeAgent
  speaker: RunningSpeaker | undefined
  /** Further flags for the next speaker. */
  flags: readonly string[] = []
  readonly #world: World
  readonly #controlPlane: ControlPlane
  readonly #machines: ReadonlyMap<string, Machine>
  /** When kubelet has started the next speaker. Undefined if it is not about to. */
  #startMs: number | undefined = 0
  #stalledUntilMs = 0
  #isPodDeleted = false

  constructor(world: World, name: string, controlPlane: ControlPlane, machines: ReadonlyMap<string, Machine>) {
    this.name = name
    this.kubeProxy = new KubeProxy(world, name)
    this.agent = new NodeAgent(world, name)
    this.#world = world
    this.#controlPlane = controlPlane
    this.#machines = machines
    world.kube.put(pods, speakerPod(name, 'Pending'))
    const kernel = new NeighborHost(name, world.segment, [addressOf(name), address6Of(name)])
    world.segment.attach(name, frame => {
      if (machines.has(frame.from) && !world.faults.hit(name, 'address-lost')) kernel.answer(frame)
      this.speaker?.thread.receive(frame)
    })
  }

  /** True, or why the speaker's Pod is not ready. */
  ready(): true | string {
    if (this.speaker === undefined || this.speaker.isStopping || this.speaker.process.frozen) return 'no speaker runs'
    return this.speaker.tasks.map(task => task.ready?.() ?? true).find(answer => answer !== true) ?? true
  }

  /** Follows the faults. */
  sync(): void {
    const { faults } = this.#world
    this.kubeProxy.sync(this.#controlPlane.endpoints)
    if (faults.hit(this.name, 'speaker-killed', 'node-reset', ...POWER_OFF)) this.killSpeaker()
    if (faults.hit(this.name, 'node-shutdown')) this.#terminate()
    if (faults.hit(this.name, 'node-removed')) this.#removePod()
    if (this.speaker === undefined) this.#startWhenDue()
    if (this.speaker === undefined) return
    const { process, thread } = this.speaker
    process.isSlow = faults.hit(this.name, 'speaker-slow')
    const isFrozen = faults.hit(this.name, 'speaker-frozen', 'node-hangs') || this.#world.now < this.#stalledUntilMs
    if (isFrozen) process.freeze()
    else process.thaw()
    thread.followLink()
  }

  stall(ms: number): void {
    this.#stalledUntilMs = this.#world.now + ms
    this.#world.scheduler.after(ms, () => this.sync())
    this.sync()
  }

  /** Deletes the speaker's Pod, as a rollout does. */
  replaceSpeaker(): void {
    this.#world.record({ kind: 'speaker', node: this.name, state: 'replaced' })
    this.#isPodDeleted = true
    this.#terminate()
  }

  /** A speaker does nothing before it has read its own Pod, so it starts here only with the API server. */
  #startWhenDue(): void {
    const { faults, dice, now } = this.#world
    const canStart =
      this.#controlPlane.hearsKubelet(this.name) && !faults.hit(this.name, 'speaker-pending', 'speaker-killed')
    this.#startMs = canStart ? (this.#startMs ?? now + dice.milliseconds(0.2, 3)) : undefined
    if (now >= (this.#startMs ?? Infinity)) this.startSpeaker()
  }

  startSpeaker(): void {
    const world = this.#world
    const { name: node, kubeProxy, agent, flags } = this
    const process = new Process(world.scheduler, world.dice, {
      onStall: ms => world.record({ kind: 'stall', node, ms, delaysHeartbeats: false }),
      wallOffsetMs: () => world.clocks.offsetMsOf(node),
    })
    const api = new ApiClient(world, process, node)
    api.onBehind(() => world.record({ kind: 'watches-reopened', node }))
    const podUid = world.kube.put(pods, speakerPod(node, 'Running')).metadata.uid!
    const build = world.setup.upstream?.includes(node) ? buildUpstreamSpeaker : buildSpeaker
    const portProbe = this.#probeFrom(process)
    const program = build({ world, node, podUid, process, api, kubeProxy, agent, flags, portProbe })
    this.speaker = { ...program, process, api }
    this.#startMs = undefined
    world.record({ kind: 'speaker', node, state: 'started' })
    void startAll(program.tasks, world.logOf(node))
  }

  #terminate(): void {
    const { speaker } = this
    if (speaker === undefined || speaker.isStopping) return
    speaker.isStopping = true
    const end = () => this.speaker === speaker && this.killSpeaker()
    speaker.process.after(0, () => void stopAll(speaker.tasks, this.#world.logOf(this.name)).then(end))
    this.#world.scheduler.after(GRACE_MS, end)
  }

  killSpeaker(): void {
    if (this.speaker === undefined) return
    const world = this.#world
    const { process, api } = this.speaker
    this.speaker = undefined
    process.kill()
    api.close()
    world.network.reset(process)
    world.record({ kind: 'speaker', node: this.name, state: 'ended' })
    if (!this.#isPodDeleted) return
    this.#isPodDeleted = false
    this.#removePod()
    world.kube.put(pods, speakerPod(this.name, 'Pending'))
  }

  /** The garbage collector deletes what the Pod owned. */
  #removePod(): void {
    const { kube } = this.#world
    const pod = kube.peek(pods, speakerPod(this.name, 'Running').metadata)
    if (pod === undefined) return
    kube.remove(pods, pod.metadata)
    for (const { metadata } of kube.informer(serviceL2Statuses).list())
      if (metadata.ownerReferences?.[0]?.uid === pod.metadata.uid) kube.remove(serviceL2Statuses, metadata)
  }

  #probeFrom(process: Process): PortProbe {
    const world = this.#world
    return ({ address, port }, answered) => {
      const text = formatAddress(address)
      const target = [...this.#machines.values()].find(({ name }) =>
        [addressOf(name), address6Of(name)].includes(text),
      )!
      const program = port === KUBELET_PORT ? 'kubelet' : 'kube-proxy'
      const look = (isAccepted: boolean) => {
        const isReached = world.faults.reach(this.name, target.name) && !world.isClosed(program, this.name, target.name)
        const answer = isReached ? target.#answerOf(program) : undefined
        if (answer === 'accepted') timer = process.after(100, () => look(true))
        if (answer !== undefined && !(isAccepted && answer === 'accepted')) answered(answer)
      }
      let timer = process.after(1, () => look(false))
      return () => timer.cancel()
    }
  }

  #answerOf(program: 'kubelet' | 'kube-proxy'): PortAnswer {
    const { faults } = this.#world
    const listens =
      program === 'kubelet' ? !faults.hit(this.name, 'kubelet-stopped', ...ENDS_PROGRAMS) : this.kubeProxy.listens
    if (!listens) return 'refused'
    return faults.hit(this.name, 'node-hangs') ? 'accepted' : 'responded'
  }
}
