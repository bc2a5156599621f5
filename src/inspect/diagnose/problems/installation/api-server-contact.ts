/** What keeps a speaker or controller from the API server, as it says at its health port or in its log. */
import type { RefusedCertificate } from '../../../../speaker-api/index.ts'
import { membersOf } from '../../../explain/index.ts'
import { podsOf } from '../../../source/index.ts'
import { wholeLine } from '../../causes/daemon-errors.ts'
import { ownerOf } from '../../causes/pod-trouble.ts'
import type { Evidence } from '../../evidence.ts'
import { announcingNodes, errorsLoggedBy } from '../../facts.ts'
import { type Fault, type Finding, fail, warn } from '../../finding.ts'
import { NEW_TOKENS, UNAUTHORIZED } from '../../foreign/complaints.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const API_SERVER_CONTACT = defineProblems([
  {
    code: 'noDefaultRoute',
    check: 'api-route',
    seen: 'a speaker says that its node has no route to the API server',
    anchor: GUIDE.apiServer,
    affects: ['installation', 'announcement', 'node'],
    service: subject =>
      unroutedIn(subject.clues).map(one =>
        announcingNodes(subject).includes(one.node!) ? { ...one, status: 'fail' } : one,
      ),
    node: ({ name, clues }) => failuresOf(name, unroutedIn(clues)),
  },
  {
    code: 'apiCertificateRefused',
    check: 'api-certificate',
    seen: "a speaker says that it does not accept the API server's certificate",
    affects: ['installation', 'announcement'],
    cluster: ({ clues }) => refusalsIn(clues),
    node: ({ name, clues }) => failuresOf(name, refusalsIn(clues)),
  },
  {
    code: 'controllerRefusesCertificate',
    check: 'api-certificate',
    seen: "the controller says that it does not accept the API server's certificate",
    affects: ['controller'],
    sparesTraffic: true,
    cluster: ({ clues: { controllerCertificate: refused } = {} }) =>
      refused &&
      fail(
        `the controller does not accept the certificate of the API server ${refused.server}`,
        adviceFor(refused.node, refused),
      ),
  },
  {
    code: 'tokensRefused',
    check: 'api-token',
    seen: 'a speaker logs that the API server answers 401 Unauthorized',
    isSymptom: true,
    affects: ['installation', 'controller', 'webhook', 'allocation', 'announcement'],
    sparesTraffic: true,
    cluster({ cluster, clues }) {
      const refused = podsOf('speaker', cluster.pods).find(({ metadata: { name } }) =>
        UNAUTHORIZED.test(wholeLine((clues?.logs?.[name] ?? errorsLoggedBy(name, clues)).at(-1) ?? '')),
      )
      if (refused === undefined) return undefined
      // A new signing key makes all tokens invalid, and only a few logs are read.
      const pods = (['controller', 'speaker', 'return-path'] as const).flatMap(name => podsOf(name, cluster.pods))
      const workloads = [...new Set(pods.map(pod => ownerOf(pod).replace(' ', '/').toLowerCase()))].join(' ')
      return fail("the API server refuses the speakers' tokens (401 Unauthorized)", {
        impact: membersOf(cluster).nodes?.has(refused.spec!.nodeName!) ? 'they serve their last state' : undefined,
        fix: `${NEW_TOKENS}: kubectl -n ${refused.metadata.namespace} rollout restart ${workloads}`,
      })
    },
  },
])

/** What is a warning for a Service is a failure of the node. */
function failuresOf(name: string, warnings: readonly Finding[]): Finding[] {
  return warnings.flatMap(({ node, ...found }) => (node === name ? { ...found, status: 'fail' } : []))
}

function unroutedIn({ unrouted = {} }: Evidence = {}): Finding[] {
  return Object.entries(unrouted).map(([node, server]) =>
    warn(`${node} has no default route`, {
      impact: `it reaches neither the API server ${server} nor clients in other networks`,
      node,
      fix: `give ${node} its default route back, and keep it in its network configuration: ip route get ${server}`,
    }),
  )
}

function refusalsIn({ refusedCertificates = {} }: Evidence = {}): Finding[] {
  return Object.entries(refusedCertificates).map(([node, refused]) =>
    warn(`the speaker on ${node} does not accept the certificate of the API server ${refused.server}`, {
      node,
      ...adviceFor(node, refused),
    }),
  )
}

function adviceFor(node: string, { problem, code, server, at }: RefusedCertificate): Fault {
  const clock = `the clock of ${node}, which said ${at}`
  switch (problem) {
    case 'expired':
      return { cause: 'it has expired', fix: `renew the certificate, or correct ${clock}` }
    case 'notYetValid':
      return { cause: 'it is not valid yet', fix: `correct ${clock}` }
    case 'otherName':
      return {
        cause: 'it is for other names',
        fix: `add the host of ${server} to the certificate (kubeadm: certSANs), or give the Pod another address of it`,
      }
    default:
      return {
        cause: `it is not signed by a known authority (${code})`,
        fix: `compare the ConfigMap kube-root-ca.crt with its issuer, and look for a proxy on the path from ${node}`,
      }
  }
}
