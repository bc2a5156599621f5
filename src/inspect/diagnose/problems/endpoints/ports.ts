/** Mistakes in a Service or its Pods for which an endpoint accepts no connection: port, protocol, family, selector. */

import type { PodResource } from '../../../../api/index.ts'
import { objectKey } from '../../../../core/kubernetes/object.ts'
import { shortList } from '../../../../core/text/words.ts'
import { whyIdle } from '../../../explain/index.ts'
import { podTroubleOf } from '../../causes/pod-trouble.ts'
import { labelsUnder } from '../../causes/selectors.ts'
import { hasLostItsPod, isOfNoPod, type ServiceSubject, slicesOf } from '../../facts.ts'
import { type Fault, fail, skipped, warn } from '../../finding.ts'
import { endpointAt } from '../../path/losses.ts'
import { pathOf } from '../../path/observe.ts'
import { endpointPortNames, portsWithoutEndpoint } from '../../path/proxy.ts'
import { closedBehind, type Tested, testedIn, untestedIn } from '../../path/tested-endpoints.ts'
import { defineProblems, type Problem } from '../../problem.ts'

export const PORTS = defineProblems([
  {
    code: 'portNameMissing',
    check: 'port',
    seen: 'no endpoint has a port of the name that the Service wants',
    breaks: { first: 'forwarded', last: 'forwarded' },
    service(subject) {
      if (!subject.probes?.answers.length) return undefined
      return portsWithoutEndpoint(subject).map(({ name = '', port, targetPort, protocol = 'TCP' }) => {
        const fault =
          typeof targetPort === 'string'
            ? unknownName(targetPort, protocol, subject)
            : unlistedName(name, endpointPortNames(subject))
        return fail(`port ${port} of the Service leads nowhere`, fault)
      })
    },
  },
  {
    code: 'endpointWithoutPod',
    check: 'answer',
    seen: 'an endpoint names a Pod that is gone, and test packets to it are lost, or speakers may not test it',
    breaks: { first: 'forwarded', last: 'podReply' },
    service(subject) {
      const lost = pathOf(subject).losses.flatMap(({ all }) => all.flatMap(({ to }) => to?.address ?? []))
      const closed = closedIn(subject).map(({ address }) => address)
      return [...new Set([...untestedIn(subject), ...lost])]
        .filter(address => hasLostItsPod(address, subject) && !closed.includes(address))
        .map(address =>
          fail(
            `the endpoint ${address} of Pod ${endpointAt(address, subject).pod} is stale`,
            stale({ address }, subject),
          ),
        )
    },
  },
  closedFor('endpointStale', 'it is no Pod that the Service selects', stale),
  closedFor('endpointTerminating', 'its Pod is being deleted', terminating),
  closedFor('unreadyPodPublished', 'its Pod is not ready, and the Service has `publishNotReadyAddresses`', published),
  closedFor('familyNotServed', 'its Pod answers at the address of the other family', otherFamily),
  closedFor('listensOnLoopback', "its Pod's command names a loopback address for the port", loopback),
  closedFor('podDiffers', 'other Pods answer, and have another owner, image or command', unlike),
  closedFor('targetPortWrong', 'its Pod shows other ports or another protocol', otherPort),
  {
    code: 'udpNotExposed',
    check: 'declared-ports',
    seen: 'a Pod declares a port for UDP, and the Service has that port only for TCP',
    unless: 'another Service of type LoadBalancer has it for UDP',
    breaksClients: true,
    service(subject) {
      const target = targetsOf(subject).find(one => one.protocol === 'TCP' && lacksUdp(one, subject))
      if (target === undefined || closedIn(subject).some(({ port }) => port === target.port)) return undefined
      return warn(`UDP clients do not reach port ${target.port} of Pod ${target.name}`, {
        cause: `the Pod declares ${target.port}/UDP, and the Service has that port only for TCP, which is the default`,
        fix: 'if clients use UDP, add the port to spec.ports of the Service with protocol: UDP',
      })
    },
  },
  {
    check: 'declared-ports',
    // A Pod need not declare its ports, so a difference is no warning.
    service(subject) {
      const [fault] = subject.probes ? [] : targetsOf(subject).flatMap(one => otherPort(one, subject) ?? [])
      return fault && skipped(fault.cause, { fix: `if clients get no answer, ${fault.fix}`, isUntested: true })
    },
  },
])

/** One port of an endpoint, with the endpoint's Pod and its name. */
type Target = Pick<Tested, 'address' | 'port' | 'protocol'> & { readonly pod?: PodResource; readonly name?: string }
type Cause = (closed: Target, subject: ServiceSubject) => Fault | undefined

/** The first one that fits counts. */
const CAUSES: readonly Cause[] = [stale, terminating, published, otherFamily, loopback, unlike, otherPort]

function closedIn(subject: ServiceSubject): Tested[] {
  return pathOf(subject).losses.flatMap(loss => (loss.status === 'fail' ? closedBehind(loss, subject) : []))
}

function closedFor<Code extends string>(code: Code, seen: string, cause: Cause): Problem<Code> {
  return {
    code,
    check: 'answer',
    seen: `an endpoint accepts no connection, and ${seen}`,
    breaks: { first: 'podReply', last: 'podReply' },
    service: subject =>
      closedIn(subject).flatMap(tested => {
        const closed = { ...tested, name: tested.pod, pod: podNamed(tested.pod, subject) }
        // A Pod that does not even refuse the connection is out of reach, whatever its ports are.
        const isReached = tested.tried
          .filter(({ isOpen }) => !isOpen)
          .some(({ hasNoRoute, isRefused, answersPing }) => isRefused ?? (!hasNoRoute && answersPing !== false))
        if ((isReached ? CAUSES : [stale]).find(one => one(closed, subject)) !== cause) return []
        return fail(`${tested.place} accepts no connection (${tested.why})`, {
          node: tested.node,
          ...cause(closed, subject),
        })
      }),
  }
}

function targetsOf(subject: Pick<ServiceSubject, 'key' | 'cluster'>): Target[] {
  return slicesOf(subject).flatMap(({ endpoints, ports }) =>
    (endpoints ?? []).flatMap(({ addresses: [address = ''] = [], targetRef: { name } = {} }) =>
      (ports ?? []).map(({ port = 0, protocol = 'TCP' }) => ({ address, port, protocol, name })),
    ),
  )
}

function lacksUdp({ name = '', address, port }: Target, { cluster, clues }: ServiceSubject): boolean {
  if (!clues?.backends?.[name]?.ports.some(one => one.containerPort === port && one.protocol === 'UDP')) return false
  return !cluster.services
    .filter(({ spec }) => spec?.type === 'LoadBalancer' && spec.ports?.some(({ protocol }) => protocol === 'UDP'))
    .flatMap(({ metadata }) => targetsOf({ key: objectKey(metadata), cluster }))
    .some(one => one.address === address && one.port === port && one.protocol === 'UDP')
}

function podNamed(name: string | undefined, { cluster }: ServiceSubject): PodResource | undefined {
  return cluster.backends?.find(({ metadata }) => metadata.name === name)
}

function unknownName(targetPort: string, protocol: string, { clues }: ServiceSubject): Fault {
  const cause = `no ready Pod has a ${protocol} container port named ${targetPort}`
  const [[pod, { ports }] = ['', { ports: [] }]] = Object.entries(clues?.backends ?? {})
  const declared = ports.map(one => `${one.containerPort}/${one.protocol ?? 'TCP'} (${one.name ?? 'no name'})`)
  return {
    cause: pod === '' ? cause : `${cause}, and Pod ${pod} has ${shortList(declared) || 'no ports'}`,
    fix: `change targetPort ${targetPort} of the Service to a port of the Pods, or give their port that name`,
  }
}

function unlistedName(name: string, names: readonly string[]): Fault {
  return {
    cause: `its name is "${name}", and the ports of its EndpointSlices are named "${names.join('", "')}"`,
    fix: 'give the port the same name in the Service and in its EndpointSlices',
  }
}

function stale({ address }: Pick<Target, 'address'>, subject: ServiceSubject): Fault | undefined {
  const slice = slicesOf(subject).find(({ endpoints }) => endpoints?.some(one => one.addresses?.includes(address)))
  if (slice === undefined || !isOfNoPod(address, subject)) return undefined
  const { name, labels = {} } = slice.metadata
  const isOfKubernetes = labels['endpointslice.kubernetes.io/managed-by'] === 'endpointslice-controller.k8s.io'
  return {
    cause: `EndpointSlice ${name} lists it, but no Pod of the Service has this address`,
    fix: isOfKubernetes
      ? 'if this lasts, see that kube-controller-manager runs: it has not updated the EndpointSlice'
      : `correct or delete EndpointSlice ${name}, which Kubernetes does not keep up to date`,
  }
}

/** kube-proxy uses a Pod that is being deleted as long as it is ready and no other is. */
function terminating({ pod }: Target): Fault | undefined {
  if (pod?.metadata.deletionTimestamp === undefined) return undefined
  return {
    cause: 'it is Terminating, and still counts as serving',
    fix:
      'let another Pod replace it: shorten its preStop hook or terminationGracePeriodSeconds, or delete it with ' +
      '--grace-period=1; with the strategy Recreate no new Pod comes before',
  }
}

function published({ pod }: Target, subject: ServiceSubject): Fault | undefined {
  if (!subject.service.spec?.publishNotReadyAddresses || pod === undefined || !whyIdle(pod)) return undefined
  return {
    cause: 'it is not ready, and an endpoint only by spec.publishNotReadyAddresses of the Service',
    fix: `remove that field, or repair the Pod: ${podTroubleOf(pod, subject).cause}`,
  }
}

function otherFamily({ name, address, port }: Target, subject: ServiceSubject): Fault | undefined {
  const open = testedIn(subject).find(
    one => name && one.pod === name && one.address !== address && one.port === port && one.answered.length > 0,
  )
  if (open === undefined) return undefined
  const [served, wanted] = address.includes(':') ? ['IPv4', 'IPv6'] : ['IPv6', 'IPv4']
  return {
    cause: `it answers at ${open.address}, so it listens on ${served} only`,
    fix: `let the program listen on ${wanted} too, or take ${wanted} out of spec.ipFamilies of the Service`,
  }
}

function loopback({ pod, port, address }: Target): Fault | undefined {
  const { host = '' } = listeningIn(pod).find(one => one.port === port) ?? {}
  const fix = `let the program listen on all addresses${address.includes(':') ? ' of IPv6, [::]' : ', 0.0.0.0'}`
  if (/^(127\.|localhost$|\[::1\]$)/.test(host))
    return { cause: `its command listens on localhost only (${host})`, fix }
  return host === '0.0.0.0' && address.includes(':')
    ? { cause: `its command listens on IPv4 only (${host})`, fix }
    : undefined
}

const TRAITS: Readonly<Record<string, (pod: PodResource) => unknown>> = {
  owner: ({ metadata }) => metadata.ownerReferences?.[0]?.name,
  image: ({ spec }) => spec?.containers?.map(({ image }) => image),
  command: ({ spec }) => spec?.containers?.map(({ command, args }) => [command, args]),
}

function unlike({ pod, port }: Target, subject: ServiceSubject): Fault | undefined {
  const open = podNamed(testedIn(subject).find(one => one.port === port && one.answered.length > 0)?.pod, subject)
  if (pod === undefined || open === undefined) return undefined
  const traits = Object.entries(TRAITS).filter(([, of]) => JSON.stringify(of(pod)) !== JSON.stringify(of(open)))
  if (traits.length === 0) return undefined
  const { selector = {} } = subject.service.spec ?? {}
  const [wanted, difference] = [labelsUnder(Object.keys(selector), selector), traits.map(([name]) => name).join(', ')]
  return {
    cause: `the selector ${wanted} matches it too, and it has another ${difference} than Pod ${open.metadata.name}`,
    fix: `narrow spec.selector if the Pod does not belong to the Service; else let it listen on port ${port}`,
  }
}

function otherPort(closed: Target, subject: ServiceSubject): Fault | undefined {
  const { port, protocol } = closed
  if (testedIn(subject).some(one => one.port === port && one.answered.length > 0)) return undefined
  const known = portsOf(closed, subject)
  const [first] = known.toSorted((a, b) => Number(b.port === port) - Number(a.port === port))
  if (first === undefined || known.some(one => one.port === port && one.protocol === protocol)) return undefined
  if (first.port === port)
    return {
      cause: `the Service has protocol ${protocol}, and ${first.source} ${port}/${first.protocol}`,
      fix: `change the protocol of the Service's port to ${first.protocol}`,
    }
  const ports = shortList([...new Set(known.filter(({ source }) => source === first.source).map(one => `${one.port}`))])
  return {
    cause: `the Service has targetPort ${port}, and ${first.source} ${ports}`,
    fix: `change targetPort of the Service from ${port} to ${ports}`,
  }
}

/** The ports that a Pod serves by any sign, the surest first. Kubernetes does not need them to be declared. */
function portsOf({ pod, name = '', address }: Target, subject: ServiceSubject) {
  const { cluster, clues } = subject
  const own = slicesOf(subject)
  const from = (source: string, port: unknown, protocol = 'TCP') =>
    typeof port === 'number' ? [{ source, port, protocol }] : []
  const probes = (pod?.spec?.containers ?? []).map(
    ({ readinessProbe }) => readinessProbe?.httpGet ?? readinessProbe?.tcpSocket,
  )
  const signs = [
    ...(clues?.backends?.[name]?.ports ?? []).flatMap(one => from('the Pod declares', one.containerPort, one.protocol)),
    ...probes.flatMap(probe => from("the Pod's readinessProbe passes at", probe?.port)),
    ...listeningIn(pod).flatMap(({ port }) => from("the Pod's command names", port)),
  ]
  const others = cluster.endpointSlices
    .filter(slice => !own.includes(slice) && slice.endpoints?.some(({ addresses }) => addresses?.includes(address)))
    .flatMap(({ ports }) => (ports ?? []).flatMap(one => from('other Services use', one.port, one.protocol)))
  return [...signs, ...others]
}

/** Such as `-p 8080`, `--port=8080` and `--listen-address 127.0.0.1:8080`. */
const LISTENING = /(?:^|\s)(?:-p|--?(?:port|listen|bind|addr)[\w-]*)[= ](?:(\S*):)?(\d{2,5})(?=\s|$)/g

function listeningIn(pod: PodResource | undefined): { host?: string; port: number }[] {
  const words = (pod?.spec?.containers ?? []).flatMap(({ command = [], args = [] }) => [...command, ...args])
  return [...words.join(' ').matchAll(LISTENING)].map(([, host, port]) => ({ host, port: Number(port) }))
}
