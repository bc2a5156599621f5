/** Mistakes in how controller and speakers are set up: flags, fields of their Pods, permissions. */
import type { PodResource } from '../../../../api/index.ts'
import { shortList } from '../../../../core/text/words.ts'
import { whyIdle } from '../../../explain/index.ts'
import { bgpModeOf, type Component, containerOf, healthPortOf, podsOf, settingOf } from '../../../source/index.ts'
import { wholeLine } from '../../causes/daemon-errors.ts'
import type { Denial } from '../../evidence.ts'
import { errorsLoggedBy, lacksHostNetwork, type ServiceFacts } from '../../facts.ts'
import { type Fault, type Finding, fail, warn } from '../../finding.ts'
import { defineProblems } from '../../problem.ts'

export const SETUP = defineProblems([
  {
    code: 'controllerSetUpWrong',
    check: 'controller-setup',
    seen: "a flag or a field of the controller's Pods, or a NetworkPolicy, keeps it from its work",
    affects: ['controller', 'webhook', 'allocation'],
    cluster(gathered) {
      const pods = podsOf('controller', gathered.cluster.pods)
      // One controller that is set up right is enough.
      const faults = pods.map(pod => faultOf(pod, [...COMMON, onlyWebhook, withoutEgress], gathered))
      if (faults[0] === undefined || faults.includes(undefined)) return undefined
      return warn('the controller is set up wrong', { cause: faults[0].cause, fix: faults[0].fix })
    },
  },
  {
    code: 'speakerSetUpWrong',
    check: 'speaker-setup',
    seen: "a flag or a field of a speaker's Pod keeps it from its work",
    affects: [
      'installation',
      'configuration',
      'advertisement',
      'membership',
      'announcement',
      'l2-answer',
      'bgp-advertise',
    ],
    cluster(gathered) {
      const rules = [otherNodeName, withoutHostNetwork, withoutRoot, withoutFrr, frrWithoutCapability, ...COMMON]
      const [first, ...others] = podsOf('speaker', gathered.cluster.pods).flatMap(pod => {
        const fault = faultOf(pod, rules, gathered)
        return fault === undefined ? [] : { ...fault, node: pod.spec?.nodeName }
      })
      if (first === undefined) return undefined
      const who = others.length === 0 ? `the speaker on ${first.node} is` : `${others.length + 1} speakers are`
      return (first.isFatal ? fail : warn)(`${who} set up wrong`, { cause: first.cause, fix: first.fix })
    },
  },
  {
    code: 'controllerLacksRights',
    check: 'rights',
    seen: 'the controller does not do its work, and its ServiceAccount is gone or lacks a permission',
    affects: ['controller', 'webhook', 'allocation'],
    cluster: ({ clues }) => denied('controller', clues?.denied?.controller),
  },
  {
    code: 'speakersLackRights',
    check: 'rights',
    seen: 'a speaker does not do its work, and its ServiceAccount is gone or lacks a permission',
    affects: ['installation', 'announcement'],
    cluster: ({ clues }) => denied('speaker', clues?.denied?.speaker),
  },
])

/** `isFatal`: it fails even while the Service works, as the process announces nothing or is ended again and again. */
type Rule = (pod: PodResource, gathered: ServiceFacts) => (Fault & { readonly isFatal?: true }) | undefined

function faultOf(pod: PodResource, rules: readonly Rule[], gathered: ServiceFacts): ReturnType<Rule> {
  return rules.map(rule => rule(pod, gathered)).find(Boolean)
}

const COMMON: readonly Rule[] = [otherNamespace, wrongProbe, withoutToken, otherApiServer]

/** A process reads its own Pod from that namespace. */
function otherNamespace(pod: PodResource): Fault | undefined {
  const given = settingOf(pod, 'namespace', 'METALLB_NAMESPACE')
  if (!given || given === pod.metadata.namespace) return undefined
  return {
    cause: `--namespace (METALLB_NAMESPACE) is ${given}, and the Pod is in ${pod.metadata.namespace}`,
    fix: 'remove that setting, and keep the configuration in the namespace of the Pods',
  }
}

function wrongProbe(pod: PodResource): ReturnType<Rule> {
  if (whyIdle(pod) === undefined) return undefined
  const container = containerOf(pod) ?? {}
  const served = healthPortOf(pod)
  for (const name of ['startupProbe', 'livenessProbe', 'readinessProbe'] as const) {
    const { path = '/', port } = container[name]?.httpGet ?? {}
    const number = container.ports?.find(one => one.name === port)?.containerPort ?? port
    if (port === undefined || (number === served && /^\/(healthz|readyz)\b/.test(path))) continue
    return {
      cause: `the ${name} asks for ${path} at port ${number}, and the process serves /healthz and /readyz at ${served}`,
      fix: `correct the ${name} of container ${container.name}, or --health-probe-port`,
      ...(name === 'livenessProbe' && { isFatal: true }),
    }
  }
  return undefined
}

function withoutToken(pod: PodResource): Fault | undefined {
  if (pod.spec?.automountServiceAccountToken !== false || whyIdle(pod) === undefined) return undefined
  return {
    cause: 'automountServiceAccountToken is false, so there is no token for the API server',
    fix: 'remove automountServiceAccountToken from the template of the Pods',
  }
}

/** Clusters without kube-proxy set these on purpose, so they count only while the process waits at its start. */
function otherApiServer(pod: PodResource, { clues }: ServiceFacts): Fault | undefined {
  const given = ['KUBERNETES_SERVICE_HOST', 'KUBERNETES_SERVICE_PORT'].flatMap(name => {
    const value = settingOf(pod, undefined, name)
    return value === undefined ? [] : `${name}=${value}`
  })
  const said = clues?.logs?.[pod.metadata.name]?.at(-1)
  if (given.length === 0 || said === undefined || pod.status?.containerStatuses?.some(one => one.state?.waiting))
    return undefined
  return {
    cause: `the Pod has ${given.join(' and ')}, and does not get ready with that API server`,
    fix: `correct or remove these variables: the log ends with ${wholeLine(said)}`,
  }
}

function onlyWebhook(pod: PodResource): Fault | undefined {
  if (settingOf(pod, 'webhook-mode') !== 'onlywebhook') return undefined
  return {
    cause: 'with --webhook-mode=onlywebhook it assigns no addresses',
    fix: 'remove that flag from its Deployment',
  }
}

function withoutEgress(pod: PodResource, { clues }: ServiceFacts): Fault | undefined {
  const policies = shortList(clues?.isolatedBy?.egress ?? [])
  const hasComplaint = (clues?.logs?.[pod.metadata.name] ?? errorsLoggedBy(pod.metadata.name, clues)).length
  const ports = clues?.apiServerPorts?.join(', ') || 'as in kubectl -n default get endpointslice kubernetes'
  if (policies === '' || !hasComplaint) return undefined
  return {
    cause: `NetworkPolicy ${policies} allows it no egress to the API server`,
    fix: `allow egress from the controller's Pods to the API server, TCP port ${ports}`,
  }
}

function otherNodeName(pod: PodResource): ReturnType<Rule> {
  const { valueFrom } = containerOf(pod)?.env?.find(({ name }) => name === 'METALLB_NODE_NAME') ?? {}
  const path = valueFrom?.fieldRef?.fieldPath ?? 'spec.nodeName'
  const otherField = path === 'spec.nodeName' ? undefined : `the Pod's ${path}`
  const [given, node] = [settingOf(pod, 'node-name', 'METALLB_NODE_NAME') || otherField, pod.spec?.nodeName]
  if (!given || node === undefined || given === node) return undefined
  return {
    cause: `--node-name (METALLB_NODE_NAME) is ${given}, and the Pod runs on ${node}`,
    fix: "take METALLB_NODE_NAME from the field spec.nodeName in the speakers' DaemonSet",
    isFatal: true,
  }
}

function withoutHostNetwork(pod: PodResource): ReturnType<Rule> {
  if (!lacksHostNetwork(pod)) return undefined
  return {
    cause: "hostNetwork is not set, so the node's interfaces are out of reach",
    fix: "set hostNetwork: true in the speakers' DaemonSet",
    isFatal: true,
  }
}

/** The kernel gives the capabilities of a container to root only. BGP needs none. */
function withoutRoot(pod: PodResource, { cluster }: ServiceFacts): ReturnType<Rule> {
  const user = containerOf(pod)?.securityContext?.runAsUser ?? pod.spec?.securityContext?.runAsUser
  if (!user || !cluster.snapshot.l2Advertisements?.length) return undefined
  return {
    cause: `securityContext.runAsUser is ${user}, and only root gets the capability NET_RAW for ARP and NDP`,
    fix: "remove runAsUser and runAsNonRoot from the speakers' DaemonSet",
    isFatal: true,
  }
}

function withoutFrr(pod: PodResource, { cluster }: ServiceFacts): Fault | undefined {
  const { containers = [] } = pod.spec ?? {}
  if (bgpModeOf([pod]) !== 'frr' || containers.some(({ name }) => name === 'frr')) return undefined
  if (!cluster.snapshot.peers?.length) return undefined
  return {
    cause: 'METALLB_BGP_TYPE is frr, and the Pod has no container frr',
    fix: 'remove that variable, or install the manifests of FRR mode',
  }
}

/** The daemons of FRR end at their start if they cannot keep one of these. */
const FRR_CAPABILITIES = ['NET_ADMIN', 'NET_RAW', 'SYS_ADMIN']

function frrWithoutCapability(pod: PodResource): Fault | undefined {
  const frr = pod.spec?.containers?.find(({ name }) => name === 'frr')
  if (frr === undefined || frr.securityContext?.privileged || whyIdle(pod) === undefined) return undefined
  const { add = [], drop = [] } = frr.securityContext?.capabilities ?? {}
  // Runtimes give NET_RAW by default.
  const lacking = FRR_CAPABILITIES.filter(name => !add.includes(name) && (name !== 'NET_RAW' || drop.length > 0))
  if (lacking.length === 0) return undefined
  return {
    cause: `the container frr lacks the capability ${lacking.join(', ')}, without which FRR does not start`,
    fix: "add it to securityContext.capabilities.add of the container frr in the speakers' DaemonSet",
  }
}

function denied(component: Component, denial: Denial | undefined): Finding | undefined {
  if (denial === undefined) return undefined
  const { account, loss, rights } = denial
  if (loss !== undefined) {
    const what = loss === 'deleted' ? 'does not exist' : 'was deleted and created again after its Pod'
    return warn(`the ${component}'s ServiceAccount ${account} ${what}`, {
      impact: 'the API server refuses its token',
      fix: `${loss === 'deleted' ? 'create it, and ' : ''}replace the Pods of the ${component}`,
    })
  }
  return warn(`the ${component}'s ServiceAccount ${account} is forbidden to ${shortList(rights.slice(0, 2))}`, {
    evidence: [`denied: ${rights.join(', ')}`],
    ...whyDenied(denial),
  })
}

function whyDenied({ account, binding }: Denial): Partial<Fault> {
  const fix = "apply the Roles and bindings of MetalLB's installed version again"
  if (binding === undefined) return { fix }
  if (typeof binding === 'string') return { cause: `its ${binding} is missing`, fix }
  const { name, role, accounts } = binding
  if (accounts.includes(account)) return { cause: `${role} is missing, or lacks that rule`, fix }
  return {
    cause: `${name} is for ${shortList(accounts) || 'nobody'}`,
    fix: `add ${account} to the subjects of ${name}, or correct serviceAccountName of the Pods`,
  }
}
