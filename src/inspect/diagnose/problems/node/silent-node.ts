/** Problems of a node whose speaker cannot be asked, often for the very fault that hurts clients. Others test it. */
import { shortList } from '../../../../core/words.ts'
import { announcingNodes, isLost, type ServiceSubject } from '../../facts.ts'
import { type Candidate, fail, warn } from '../../finding.ts'
import { countOf, flowOf, LEAST_LOST, tracedIn } from '../../path/losses.ts'
import { testedIn } from '../../path/tested-endpoints.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const SILENT_NODE = defineProblems([
  {
    code: 'nodeCutOff',
    check: 'node-reached',
    seen: 'neither the API server nor another speaker reaches a node, and a Pod there is still an endpoint',
    unless: 'its kubelet answers',
    anchor: GUIDE.traffic,
    affects: ['installation', 'endpoints'],
    service: subject =>
      [...new Set(testedIn(subject).flatMap(({ node, answered }) => (answered.length === 0 && node) || []))]
        .filter(node => isLost(node, subject) && !subject.clues?.hung?.includes(node))
        .map(node =>
          warn(
            `${node} is down or cut off: neither the API server nor a speaker reaches it, ` +
              'and its Pods still get traffic',
            {
              node,
              fix: `repair ${node} or its network; Kubernetes removes its endpoints after about 50 s`,
              candidates: whyOutOfReach(node),
            },
          ),
        ),
  },
  {
    code: 'kubeProxyDown',
    check: 'kube-proxy',
    seen: "a speaker cannot be asked, and kube-proxy's health port fails on its node and not on another",
    anchor: GUIDE.traffic,
    affects: ['installation', 'node'],
    service: ({ probes }) =>
      (probes?.withoutProxy ?? []).map(node =>
        warn(`kube-proxy does not work on ${node}: its health port fails there, and not on other nodes`, {
          node,
          fix: `see why kube-proxy on ${node} does not run, hangs or cannot write its rules: read its events and log`,
        }),
      ),
  },
  {
    code: 'silentNodeDrops',
    check: 'client-path',
    seen: 'test packets through an announcing node get no answer, and its speaker cannot be asked where they end',
    anchor: GUIDE.traffic,
    isSymptom: true,
    service: subject => silentAnnouncers(subject).flatMap(node => lostAt(node, subject) ?? []),
  },
])

export function whyOutOfReach(node: string): Candidate[] {
  return [
    { cause: `${node} is down, or its link or switch port is`, test: 'it does not answer arping' },
    { cause: `a firewall on ${node} drops the packets`, test: 'tcpdump there shows them' },
    { cause: `${node} has lost its routes or its address`, test: 'ip route shows that' },
  ]
}

function silentAnnouncers(subject: ServiceSubject): string[] {
  const asked = subject.probes?.answers.map(({ node }) => node) ?? []
  return announcingNodes(subject).filter(node => !asked.includes(node))
}

function lostAt(node: string, subject: ServiceSubject) {
  const all = tracedIn(subject).filter(({ through, protocol }) => through === node && protocol === 'TCP')
  const fates = all.flatMap(({ fates }) => fates)
  const lost = countOf(fates.filter(({ end }) => end === 'unknown'))
  if (lost < LEAST_LOST) return undefined
  const senders = shortList([...new Set(all.map(({ from }) => from))])
  const packets = `packets ${flowOf(all.find(({ fates }) => fates.some(({ end }) => end === 'unknown'))!)}`
  const rules = 'nft list ruleset or iptables-save'
  if (isUntranslated(node, subject))
    return fail(`${node} sends ${packets} to no endpoint: kube-proxy's rules are missing there`, {
      node,
      fix: `restart kube-proxy on ${node}, and look for what removes its rules, such as the reload of a firewall`,
    })
  const firewall = { cause: `a firewall on ${node} drops them`, test: 'they arrive, and do not go on' }
  const link = {
    cause: `the link of ${node} loses them: cable, switch port, access list, a second host with its MAC or address`,
    test: 'they do not arrive, or the answers leave',
  }
  const proxy = { cause: `kube-proxy on ${node} has no rules`, test: `${rules} lacks the address` }
  const isPartial = lost < countOf(fates)
  const isCutOff = testedIn(subject).some(one => one.node === node && one.answered.length === 0)
  const route = { cause: `${node} has lost routes to other nodes or their Pods`, test: 'ip route shows that' }
  const share = isPartial ? `${lost} of ${countOf(fates)} ` : ''
  return fail(
    `${share}${packets} from ${senders} get no answer through ${node}, whose speaker cannot be asked either`,
    {
      node,
      fix: `on ${node}, run tcpdump -n -i any host ${all[0]!.address} while you repeat this`,
      candidates: [...(isCutOff || isPartial ? [link, firewall] : [firewall, link]), isPartial ? route : proxy],
    },
  )
}

/** Its kernel then asks who has the address. Its speaker would too, but has not been asked to. */
function isUntranslated(node: string, subject: ServiceSubject): boolean {
  const { answers = [], requests = {} } = subject.probes ?? {}
  const hosts = answers.flatMap(({ neighbors }) => neighbors.flatMap(one => one.answers))
  const isAnswered = tracedIn(subject).some(
    one => one.through === node && one.fates.some(({ end }) => end === 'passed'),
  )
  return (
    !isAnswered &&
    Object.values(requests).some(seen =>
      seen.some(({ mac }) => hosts.some(one => one.node === node && one.mac === mac)),
    )
  )
}
