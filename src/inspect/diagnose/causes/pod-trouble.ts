/** Says why a Pod is not ready, from its node, its status, its events and its log: whichever is most specific. */
import type { PodResource } from '../../../api/index.ts'
import { times } from '../../../core/text/words.ts'
import { awaitedKeyIn, pullErrorOf } from '../../explain/index.ts'
import { type Cluster, podsOf } from '../../source/index.ts'
import type { LogLine } from '../evidence.ts'
import type { ClusterEvidence } from '../facts.ts'
import { quoted } from '../finding.ts'
import { remedyFor } from '../foreign/complaints.ts'
import { endsOf, lastLinkOf, startOf } from '../foreign/error-chains.ts'
import {
  crashIn,
  probeIn,
  probeResultIn,
  schedulingIn,
  startErrorIn,
  type Warning,
  warningAbout,
} from '../foreign/kubernetes.ts'
import { logEvidence, shortLine, wholeLine } from './daemon-errors.ts'
import { nodeOf, whyCordoned, whyNowhere } from './placement.ts'

type ContainerStatus = NonNullable<NonNullable<PodResource['status']>['containerStatuses']>[number]

export interface PodTrouble {
  /** A clause. */
  readonly cause: string
  /** Absent if there is no evidence. */
  readonly fix?: string
  readonly evidence?: readonly string[]
}

interface PodFacts extends ClusterEvidence {
  readonly pod: PodResource
  /** `Pod web-1`. */
  readonly name: string
  readonly event?: Warning
  /** The last line of its log that matters. */
  readonly said?: LogLine
}

export function podTroubleOf(pod: PodResource, { cluster, clues = {} }: ClusterEvidence): PodTrouble {
  const { metadata, status: { phase = 'Running' } = {} } = pod
  const event = clues.backends?.[metadata.name]?.warning ?? warningAbout(metadata.name, clues.warnings)
  const log = clues.logs?.[metadata.name] ?? []
  const facts = { cluster, clues, pod, name: `Pod ${metadata.name}`, event, said: log.at(-1) }
  const found = ofNode(facts) ?? ofScheduler(facts) ?? ofContainers(facts) ?? ofReports(facts)
  return {
    ...(found ?? { cause: `${facts.name} is ${phase === 'Running' ? 'not ready' : phase}` }),
    evidence: [...(event ? [`event: ${event.message}`] : []), ...logEvidence(log)],
  }
}

/** The Pod to look at. One that is being deleted is not ready for that reason alone. */
export function staying(pods: readonly PodResource[]): PodResource {
  return pods.find(({ metadata }) => metadata.deletionTimestamp === undefined) ?? pods[0]!
}

/** The Pods of the controller that are not being deleted. */
export function controllersNotDeleted({ pods }: Cluster): PodResource[] {
  return podsOf('controller', pods).filter(({ metadata }) => metadata.deletionTimestamp === undefined)
}

export function hasRestarted({ status }: PodResource): boolean {
  return status?.containerStatuses?.some(({ lastState }) => lastState?.terminated !== undefined) ?? false
}

/** The status of a Pod on a node that is down is the last one that its kubelet wrote. */
function ofNode({ pod: { metadata, spec, status = {} }, name, cluster }: PodFacts): PodTrouble | undefined {
  const node = cluster.snapshot.nodes?.find(one => one.metadata.name === spec?.nodeName)
  const ready = node?.status?.conditions?.find(({ type }) => type === 'Ready')
  if (ready !== undefined && ready.status !== 'True')
    return {
      cause: `${name} is on ${spec!.nodeName}, which is not ready (${startOf(ready.message ?? ready.status, 80)})`,
      fix: `start ${spec!.nodeName} and its kubelet, or repair its network: kubectl describe node ${spec!.nodeName}`,
    }
  if (status.reason !== undefined)
    return {
      cause: `the kubelet has ended ${name} (${status.reason}, ${startOf(status.message ?? 'no reason given', 110)})`,
      fix: `correct that, and replace ${name}`,
    }
  if (metadata.deletionTimestamp === undefined) return undefined
  const held = metadata.finalizers?.length ? `, and remove its finalizer ${metadata.finalizers.join(', ')}` : ''
  return { cause: `${name} is being deleted`, fix: `let another Pod replace it${held}` }
}

function ofScheduler({ pod, name, cluster }: PodFacts): PodTrouble | undefined {
  const { spec = {}, status = {} } = pod
  const scheduled = status.conditions?.find(({ type }) => type === 'PodScheduled')
  const gates = (spec.schedulingGates ?? []).map(gate => gate.name).join(', ')
  if (gates !== '')
    return { cause: `${name} waits at the scheduling gate ${gates}`, fix: 'remove spec.schedulingGates' }
  if (scheduled === undefined && spec.schedulerName !== undefined && spec.nodeName === undefined)
    return {
      cause: `the scheduler ${spec.schedulerName} has not looked at ${name}`,
      fix: 'see that this scheduler runs, or correct spec.schedulerName',
    }
  if (scheduled?.status !== 'False') return undefined
  const { message = 'no reason given' } = scheduled
  const { objections, lacksPorts, isUnbound } = schedulingIn(message, nodeOf(pod) !== undefined)
  const ports = new Set(
    (spec.containers ?? []).flatMap(({ ports = [] }) => ports.flatMap(({ hostPort }) => hostPort ?? [])),
  )
  if (ports.size > 0 && lacksPorts)
    return {
      cause: `${name} is not scheduled, as another Pod has one of its host ports ${[...ports].join(', ')}`,
      fix:
        'move that Pod or change its hostPort: ' +
        `kubectl get pods -A -o wide lists those of ${nodeOf(pod) ?? 'each node'}`,
    }
  const requests = (spec.containers ?? [])
    .flatMap(({ resources }) => Object.entries(resources?.requests ?? {}))
    .flatMap(([resource, amount]) => (objections.includes(resource) ? `${resource}=${amount}` : []))
  const claims = (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName ?? [])
  if (claims.length > 0 && isUnbound)
    return {
      cause: `${name} waits for PersistentVolumeClaim ${claims.join(', ')}, which is unbound`,
      fix: 'give the claim a volume, or a storageClassName that provides one: kubectl describe pvc',
    }
  const wanted = requests.length > 0 ? `, which requests ${requests.join(', ')}` : ''
  return (
    whyNowhere(spec, cluster, ownerOf(pod)) ??
    whyCordoned(pod, cluster) ?? {
      cause: `no node takes ${name}${wanted} (${objections})`,
      fix:
        remedyFor(message) ??
        `change ${requests.length > 0 ? 'resources.requests of ' : ''}${ownerOf(pod)}, or the nodes: ` +
          'kubectl describe nodes shows their taints and free resources',
    }
  )
}

/** What has to be changed, since a Pod's spec cannot be. A Deployment adds the hash of its template to its name. */
export function ownerOf({ metadata: { name, labels = {}, ownerReferences: [owner] = [] } }: PodResource): string {
  const hash = `-${labels['pod-template-hash']}`
  if (owner?.name.endsWith(hash)) return `Deployment ${owner.name.slice(0, -hash.length)}`
  return owner === undefined ? `Pod ${name}` : `${owner.kind} ${owner.name}`
}

function ofContainers(facts: PodFacts): PodTrouble | undefined {
  const { initContainerStatuses = [], containerStatuses = [] } = facts.pod.status ?? {}
  const failing = initContainerStatuses.filter(({ state }) => state?.terminated?.exitCode !== 0)
  for (const container of [...failing, ...containerStatuses].filter(({ ready }) => !ready)) {
    const found = whyNotStarted(container, facts) ?? whyEnded(container, facts)
    if (found !== undefined) return { ...found, cause: `container ${container.name} of ${facts.name} ${found.cause}` }
  }
  return undefined
}

const NO_TROUBLES = ['ContainerCreating', 'PodInitializing', 'CrashLoopBackOff']

function whyNotStarted(container: ContainerStatus, facts: PodFacts): PodTrouble | undefined {
  const ended = endOf(container)
  const { reason, message } = (ended?.reason === 'StartError' ? ended : container.state?.waiting) ?? {}
  if (reason === undefined || NO_TROUBLES.includes(reason)) return undefined
  const { image = 'its image', resources } = specOf(container, facts) ?? {}
  const pullError = pullErrorOf({ reason, message }, facts.pod, facts.clues?.warnings)
  if (pullError !== undefined)
    return {
      cause: `cannot get ${image} (${reason}${pullError && `, ${lastLinkOf(pullError)}`})`,
      // The installer imports its images under this name, and no registry has them.
      fix: image.startsWith('metallb.invalid/')
        ? 'import the images: run metallbctl install or npm run deploy of this version with --images-only'
        : `correct the image of container ${container.name}, or let the node pull it: registry, imagePullSecrets`,
    }
  const { error, isOutOfMemory } = startErrorIn(message ?? reason)
  const limit = resources?.limits?.memory
  return {
    cause: `does not start (${quoted(error)})`,
    fix:
      limit && isOutOfMemory
        ? `raise resources.limits.memory of container ${container.name}, which is ${limit}${limitRangeOf(facts.pod)}`
        : (remedyFor(error) ?? `correct the spec of container ${container.name} in ${ownerOf(facts.pod)}`),
  }
}

/** The kubelet stops a container by SIGTERM, on which it may end well, and then by SIGKILL. */
const STOPPED = [0, 128 + 15, 128 + 9]

function whyEnded(container: ContainerStatus, facts: PodFacts): PodTrouble | undefined {
  const { pod, event, said } = facts
  const { name, state, restartCount } = container
  const ended = endOf(container)
  if (ended === undefined && state?.waiting?.reason !== 'CrashLoopBackOff') return undefined
  const how = ended?.exitCode === undefined ? 'crashes' : `ends with exit code ${ended.exitCode}`
  const words = [state?.waiting?.reason, ended?.reason].filter(word => word !== undefined && word !== 'Error')
  const plain = `${how} (${[...words, times(restartCount, 'restarted')].join(', ')})`
  if (ended?.reason === 'OOMKilled') {
    const limit = specOf(container, facts)?.resources?.limits?.memory
    const cause = limit === undefined ? plain : `needs more than its memory limit of ${limit} (OOMKilled)`
    return { cause, fix: `raise resources.limits.memory of container ${name}${limitRangeOf(pod)}` }
  }
  const probe = probeIn(event)
  if (probe !== undefined && probe !== 'readinessProbe' && STOPPED.includes(ended?.exitCode ?? 0))
    return { cause: `is restarted for its ${probe}${failedProbe(facts)}`, fix: probeRemedy(facts) }
  const { isOtherArchitecture, port } = crashIn(said && wholeLine(said))
  if (isOtherArchitecture)
    return {
      cause: 'cannot run its program, which is for another processor architecture (exec format error)',
      fix: `use an image for the architecture of ${pod.spec?.nodeName ?? 'its node'}, or keep the Pod from such nodes`,
    }
  if (port !== undefined && pod.spec?.hostNetwork)
    return {
      cause: `cannot listen on port ${port}, which another program on ${pod.spec.nodeName} has (EADDRINUSE)`,
      fix: `on ${pod.spec.nodeName}, ss -lntup sport = :${port} names it: give one of the two another port`,
    }
  // A container that is killed has no last words.
  if (ended?.reason === 'Error' && said !== undefined)
    return { cause: `${how} and "${shortLine(said)}"`, fix: logRemedy(facts) }
  const logs = logsCommand(pod)
  return {
    cause: plain,
    fix:
      ended?.exitCode === 0
        ? `give it a command that keeps running, as a server in the foreground: ${logs}`
        : `read why it ends: ${logs}`,
  }
}

/** For a Pod whose containers show no fault: it runs and is not ready, or lacks a volume or a network. */
function ofReports(facts: PodFacts): PodTrouble | undefined {
  const { pod, name, event, said } = facts
  const { metadata, spec, status } = pod
  const isMet = (wanted: string) => status?.conditions?.some(({ type, status }) => type === wanted && status === 'True')
  const gate = spec?.readinessGates?.find(({ conditionType }) => !isMet(conditionType))?.conditionType
  if (gate !== undefined && isMet('ContainersReady'))
    return {
      cause: `${name} waits at the readiness gate ${gate}`,
      fix: 'run the controller that sets this condition, or remove it from spec.readinessGates',
    }
  if (said !== undefined) return { cause: `${name} logs "${shortLine(said)}"`, fix: logRemedy(facts) }
  if (probeIn(event)) {
    const container = (spec?.containers?.length ?? 0) > 1 ? probedIn(facts)?.name : undefined
    const who = container === undefined ? name : `container ${container} of ${name}`
    return { cause: `${who} fails its ${probeIn(event)}${failedProbe(facts)}`, fix: probeRemedy(facts) }
  }
  if (event === undefined) return whyWaiting(facts)
  const cause = `${name} has the event "${endsOf(event.message)}"`
  const readEvent = `read the whole event: kubectl -n ${metadata.namespace} describe pod ${metadata.name}`
  return awaitedKeyIn(event.message, facts.cluster.pods) ?? { cause, fix: remedyFor(event.message) ?? readEvent }
}

/** Nothing fails, so there is no event. */
function whyWaiting({ pod: { metadata, spec, status }, name }: PodFacts): PodTrouble | undefined {
  const init = status?.initContainerStatuses?.find(({ ready }) => !ready)?.name
  if (init !== undefined)
    return {
      cause: `init container ${init} of ${name} has not finished`,
      fix: `read what it waits for: kubectl -n ${metadata.namespace} logs ${metadata.name} -c ${init}`,
    }
  const delays = (spec?.containers ?? []).flatMap(({ readinessProbe, startupProbe }) => [startupProbe, readinessProbe])
  const delay = Math.max(0, ...delays.map(probe => probe?.initialDelaySeconds ?? 0))
  if (delay === 0 || status?.phase !== 'Running') return undefined
  return { cause: `${name} is first probed after ${delay} s`, fix: 'wait, or lower initialDelaySeconds of its probe' }
}

/** ` for /health at port 8080 (HTTP probe failed with statuscode 404)`. */
function failedProbe(facts: PodFacts): string {
  const { httpGet, tcpSocket } = probedIn(facts)?.[probeIn(facts.event)!] ?? {}
  const port = (httpGet ?? tcpSocket)?.port
  const target = `${httpGet?.path ? ` for ${httpGet.path}` : ''}${port ? ` at port ${port}` : ''}`
  const result = probeResultIn(facts.event!)
  return result === '' ? target : `${target} (${result})`
}

function probeRemedy(facts: PodFacts): string {
  const { ports = [], resources } = probedIn(facts) ?? {}
  const settings = [
    ...(ports.length > 0 ? [`port ${ports.map(({ containerPort }) => containerPort).join(', ')}`] : []),
    ...(resources?.limits?.cpu ? [`a cpu limit of ${resources.limits.cpu}`] : []),
  ]
  const declared = settings.length === 0 ? '' : `, whose container has ${settings.join(' and ')}`
  return `correct the ${probeIn(facts.event)} of ${ownerOf(facts.pod)}${declared}; or let the program pass it`
}

function probedIn({ pod: { spec, status }, event }: PodFacts) {
  const isReady = (name?: string) => status?.containerStatuses?.find(one => one.name === name)?.ready
  return spec?.containers?.find(container => container[probeIn(event)!] !== undefined && !isReady(container.name))
}

function limitRangeOf({ metadata: { annotations = {} } }: PodResource): string {
  const isDefault = annotations['kubernetes.io/limit-ranger']?.includes('limit')
  return isDefault ? ': it has the default of a LimitRange of its namespace' : ''
}

function logRemedy({ pod, said = '' }: PodFacts): string {
  return (
    remedyFor(wholeLine(said)) ?? `correct what the program complains about in ${ownerOf(pod)}: ${logsCommand(pod)}`
  )
}

function logsCommand({ metadata }: PodResource): string {
  return `kubectl -n ${metadata.namespace} logs ${metadata.name} --all-containers`
}

function specOf({ name }: ContainerStatus, { pod }: PodFacts) {
  const { initContainers = [], containers = [] } = pod.spec ?? {}
  return [...initContainers, ...containers].find(one => one.name === name)
}

/** How a container that is not ready ended last. */
function endOf({ state, lastState }: ContainerStatus) {
  return state?.terminated ?? lastState?.terminated
}
