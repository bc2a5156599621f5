/** Problems of the nodes that announce the Service: they do not accept packets of clients, or do not forward them. */
import { shortList } from '../../../../core/text/words.ts'
import type { NodeFacts } from '../../../../speaker-api/index.ts'
import { gapsIn } from '../../collect/probers.ts'
import { addressesOf, announcingNodes, noAnnouncer, notProbed, remedyOf, type ServiceSubject } from '../../facts.ts'
import { type Finding, fail, pass, skipped, unknown, warn } from '../../finding.ts'
import { entries } from '../../path/entry-nodes.ts'
import { isForwarded } from '../../path/locate.ts'
import { crosses, mayEndAt } from '../../path/model.ts'
import { pathOf } from '../../path/observe.ts'
import { defineProblems } from '../../problem.ts'

/** If this share of the conntrack table is in use, a burst can fill it. */
const NEARLY_FULL = 0.95

const IGNORED_BY_KUBE_PROXY = ['service.kubernetes.io/service-proxy-name', 'service.kubernetes.io/headless']

export const NODE = defineProblems([
  {
    code: 'forwardingOff',
    check: 'forwarding',
    seen: 'the kernel does not forward packets that arrive on the interface',
    unless: 'test packets from other nodes pass the node',
    breaks: { first: 'forwarded', last: 'pod' },
    service: subject => [
      ...entries(subject)
        .filter(({ node }) => !forwardsAll(node, subject))
        .flatMap(facts => forwardingOff(facts, addressesOf(subject), () => fail)),
      // On a node that does not announce, the setting matters only if other nodes do not reach its Pods.
      ...(subject.probes?.answers ?? [])
        .filter(
          ({ node }) =>
            !announcingNodes(subject).includes(node) &&
            pathOf(subject).losses.some(({ nodes }) => nodes.includes(node)),
        )
        .flatMap(facts => forwardingOff(facts, addressesOf(subject), () => warn)),
    ],
    node({ facts }) {
      if (facts === undefined || facts instanceof Error) return undefined
      // No client may arrive on an interface without the default route, such as one for storage.
      const isNeeded = (name: string) =>
        facts.clients.some(({ back }) => back === name) || facts.interfaces.every(link => !link.isForwarding)
      return forwardingOff(facts, [], name => (isNeeded(name) ? fail : warn))
    },
  },
  {
    code: 'conntrackFull',
    check: 'conntrack',
    seen: 'the table of tracked connections is at least 95 % full',
    breaks: { first: 'forwarded', last: 'podReply' },
    service: subject =>
      entries(subject).flatMap(({ node, tracked }) => {
        if (tracked === undefined || tracked.count < NEARLY_FULL * tracked.most) return []
        const summary =
          `${node} tracks ${tracked.count} of at most ${tracked.most} connections, ` +
          `and drops new ones when the table is full`
        const fix = 'raise net.netfilter.nf_conntrack_max, and find out which clients open so many'
        return fail(summary, { node, fix })
      }),
  },
  {
    code: 'kubeProxyIgnoresService',
    check: 'kube-proxy',
    seen: 'the Service has a label for which kube-proxy makes no rules',
    unless: 'another proxy forwards its connections',
    breaks: { first: 'forwarded', last: 'forwarded' },
    service(subject) {
      const { labels = {} } = subject.service.metadata
      const label = IGNORED_BY_KUBE_PROXY.find(name => Object.hasOwn(labels, name))
      const isLost = pathOf(subject).losses.some(loss => mayEndAt(loss, 'forwarded'))
      if (label === undefined || !isLost) return undefined
      return fail(`kube-proxy ignores the Service for its label ${label}, and no other proxy forwards it`, {
        fix: 'remove that label from the Service',
      })
    },
  },
  {
    code: 'testUnfinished',
    check: 'tests',
    seen: 'a speaker has refused a test, or has not finished it in time',
    service({ probes }) {
      const gaps = gapsIn(probes).filter(({ isUnreachable }) => isUnreachable || probes!.answers.length > 0)
      if (gaps.length === 0) return undefined
      return unknown(`the tests on ${shortList([...new Set(gaps.map(({ node }) => node))])} did not finish`, {
        evidence: gaps.map(({ node, error }) => `${node}: ${error}`),
        fix: 'repeat this when the nodes are less busy',
      })
    },
  },
  {
    check: 'forwarding',
    after: ['client', 'return-path', 'conntrack', 'kube-proxy', 'client-path', 'large-packets'],
    service(subject) {
      if (announcingNodes(subject).length === 0) return noAnnouncer(subject)
      const answers = entries(subject)
      if (answers.length === 0) return notProbed(subject)
      const passed = pathOf(subject).observations.filter(isForwarded)
      const nodes = announcingNodes(subject).filter(node => passed.some(({ through }) => through === node))
      if (nodes.length === 0) return skipped('no test packet was followed to an endpoint', { isUntested: true })
      return pass(`test packets are forwarded to an endpoint by ${shortList(nodes)}`)
    },
    node({ facts }) {
      if (facts === undefined) return undefined
      if (facts instanceof Error)
        return unknown(`its speaker cannot be queried about the kernel`, { cause: facts.message, ...remedyOf(facts) })
      const names = facts.interfaces.map(({ name, carrier }) => `${name}${carrier ? '' : ' (no carrier)'}`)
      return pass(`its kernel settings allow forwarding on ${names.join(', ')}; no packet was sent`)
    },
  },
])

/** The speaker does not say for which family forwarding is off, so the advice covers every address. */
function forwardingOff(
  { node, interfaces }: NodeFacts,
  addresses: readonly string[],
  severityOf: (name: string) => typeof warn,
): Finding[] {
  const [hasIpv4, hasIpv6] = [addresses.some(ip => !ip.includes(':')), addresses.some(ip => ip.includes(':'))]
  const packets = hasIpv6 && !hasIpv4 ? 'IPv6 packets' : 'packets'
  return interfaces
    .filter(({ isForwarding }) => !isForwarding)
    .map(({ name }) => {
      const ipv4 = ['net.ipv4.ip_forward=1', `net.ipv4.conf.${name.replaceAll('.', '/')}.forwarding=1`]
      const settings = [...(hasIpv4 || !hasIpv6 ? ipv4 : []), ...(hasIpv6 ? ['net.ipv6.conf.all.forwarding=1'] : [])]
      return severityOf(name)(`${node} does not forward ${packets} that arrive on ${name}`, {
        node,
        fix: `on ${node}, run sysctl -w ${settings.join(' ')}, and keep that in /etc/sysctl.d`,
      })
    })
}

function forwardsAll(node: string, subject: ServiceSubject): boolean {
  const own = pathOf(subject).observations.filter(({ through, start }) => through === node && start === 'link')
  return own.length > 0 && own.every(flow => crosses(flow, 'node', 'forwarded'))
}
