/** What keeps a speaker or controller from the API server, as it says at its health port. */
import type { RefusedCertificate } from '../../../../speaker-api/index.ts'
import type { Evidence } from '../../evidence.ts'
import { announcingNodes } from '../../facts.ts'
import { fail, warn } from '../../finding.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const API_SERVER_CONTACT = defineProblems([
  {
    code: 'noDefaultRoute',
    check: 'api-route',
    seen: 'a speaker says that its node has no route to the API server',
    anchor: GUIDE.apiServer,
    affects: ['installation', 'announcement', 'node'],
    service: subject =>
      unroutedIn(subject.clues).map(({ node, summary, fix }) =>
        (announcingNodes(subject).includes(node) ? fail : warn)(summary, { node, fix }),
      ),
    node: ({ name, clues }) =>
      unroutedIn(clues)
        .filter(({ node }) => node === name)
        .map(({ summary, fix }) => fail(summary, { fix })),
  },
  {
    code: 'apiCertificateRefused',
    check: 'api-certificate',
    seen: "a speaker says that it does not accept the API server's certificate",
    anchor: GUIDE.running,
    affects: ['installation', 'announcement'],
    cluster: ({ clues }) => refusalsIn(clues).map(({ node, summary, fix }) => warn(summary, { node, fix })),
    node: ({ name, clues }) =>
      refusalsIn(clues)
        .filter(({ node }) => node === name)
        .map(({ summary, fix }) => fail(summary, { fix })),
  },
  {
    code: 'controllerRefusesCertificate',
    check: 'api-certificate',
    seen: "the controller says that it does not accept the API server's certificate",
    anchor: GUIDE.running,
    affects: ['controller'],
    sparesTraffic: true,
    cluster({ clues: { controllerCertificate: refused } = {} }) {
      if (refused === undefined) return undefined
      const { why, fix } = adviceFor(refused.node, refused)
      return fail(`the controller does not accept the certificate of the API server ${refused.server}: ${why}`, { fix })
    },
  },
])

function unroutedIn({ unrouted = {} }: Evidence = {}) {
  return Object.entries(unrouted).map(([node, server]) => ({
    node,
    summary: `${node} has no default route: it reaches neither the API server ${server} nor clients in other networks`,
    fix: `give ${node} its default route back, and keep it in the node's network configuration: ip route get ${server}`,
  }))
}

function refusalsIn({ refusedCertificates = {} }: Evidence = {}) {
  return Object.entries(refusedCertificates).map(([node, refused]) => {
    const { why, fix } = adviceFor(node, refused)
    const summary = `the speaker on ${node} does not accept the certificate of the API server ${refused.server}: ${why}`
    return { node, summary, fix }
  })
}

function adviceFor(node: string, { problem, code, server, at }: RefusedCertificate): { why: string; fix: string } {
  const clock = `the clock of ${node}, which said ${at}`
  switch (problem) {
    case 'expired':
      return { why: 'it has expired', fix: `renew the certificate, or correct ${clock}` }
    case 'notYetValid':
      return { why: 'it is not valid yet', fix: `correct ${clock}` }
    case 'otherName':
      return {
        why: 'it is for other names',
        fix: `add the host of ${server} to the certificate (kubeadm: certSANs), or give the Pod another address of it`,
      }
    default:
      return {
        why: `it is not signed by a known authority (${code})`,
        fix: `compare the ConfigMap kube-root-ca.crt with its issuer, and look for a proxy in the way of ${node}`,
      }
  }
}
