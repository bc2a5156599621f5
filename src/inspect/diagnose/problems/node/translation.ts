/** Problems of kube-proxy and of other NAT rules: test packets do not get the address of an endpoint. */

import { type ServiceSubject, sourceRanges } from '../../facts.ts'
import type { Details, Finding } from '../../finding.ts'
import { flowOf, type Loss, lossesOnPath, namesOf, report } from '../../path/losses.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const RULES = 'nft list ruleset or iptables-save'

export const TRANSLATION = defineProblems([
  {
    code: 'notTranslated',
    check: 'kube-proxy',
    seen: "a node passes test packets on with the Service's address, or sends them to what is no endpoint",
    anchor: GUIDE.traffic,
    isSymptom: true,
    yieldsToOthers: true,
    service: subject =>
      lossesOnPath(subject).flatMap(loss => {
        const { end } = loss.fate
        if (end === 'untranslated') return untranslated(loss, subject)
        return end === 'diverted'
          ? diverted(loss, subject)
          : end === 'unmasqueraded'
            ? unmasqueraded(loss, subject)
            : []
      }),
  },
])

/** kube-proxy also translates the node's own connections, which other rules for arriving packets do not touch. */
function proxyOn(node: string, { probes }: ServiceSubject) {
  const { answers = [] } = probes ?? {}
  const { connections = [], proxyProblem, proxyKnowsNoEndpoint } = answers.find(answer => answer.node === node) ?? {}
  const isClosed = (what: string) => connections.some(({ to, isOpen }) => to === what && !isOpen)
  return {
    problem: proxyProblem?.why,
    symptom: proxyProblem?.isAbsent
      ? 'nobody listens on its health port, so it does not run'
      : 'it fails its health check',
    knowsNoEndpoint: proxyKnowsNoEndpoint,
    /** Without kube-proxy its health port is closed on all nodes. */
    isUnhealthy: proxyProblem !== undefined && (!proxyProblem.isAbsent || answers.some(other => !other.proxyProblem)),
    failsClusterIP: isClosed('clusterIP') && !isClosed('endpoint'),
    failsAddress: isClosed('address') && !isClosed('endpoint'),
  }
}

function proxyAdvice(node: string, subject: ServiceSubject): Details {
  const { problem } = proxyOn(node, subject)
  return {
    fix:
      `see that kube-proxy on ${node} runs and reaches the API server: ` +
      'read its log; a restart writes its rules anew',
    evidence: problem === undefined ? [] : [problem],
  }
}

function untranslated(loss: Loss, subject: ServiceSubject): Finding {
  const { fate, series } = loss
  const node = fate.node!
  const { problem, symptom, isUnhealthy, failsClusterIP, failsAddress } = proxyOn(node, subject)
  const passes = `${namesOf(loss)} sends packets ${flowOf(series)} to no endpoint`
  const exempts = `a rule there exempts them from NAT (NOTRACK, or ACCEPT in the nat table)`
  const why = isUnhealthy
    ? `kube-proxy has no rule for them, and ${symptom}`
    : "kube-proxy's rule for them is missing or not in effect"
  if (isUnhealthy || failsClusterIP || failsAddress)
    return report(loss, subject, `${passes}: ${why}`, {
      ...proxyAdvice(node, subject),
      ...(problem === undefined && {
        candidates: [
          { cause: `kube-proxy on ${node} has no rule for the Service`, test: `${RULES} lacks ${series.address}` },
          { cause: exempts, test: 'it has that address' },
        ],
      }),
    })
  // The kernel also asks who has the address after a ping to it, while a filter drops what is translated.
  if (fate.isInferred)
    return report(
      loss,
      subject,
      `a rule on ${node} keeps packets ${flowOf(series)} from the endpoints: they seem to get no DNAT`,
      {
        fix: `on ${node}, look for the address, the port and notrack in ${RULES}`,
        candidates: [
          { cause: exempts, test: "the rule comes before kube-proxy's in PREROUTING" },
          {
            cause: `a firewall on ${node} drops them after their translation`,
            test: 'the rule is in FORWARD, or there is none',
          },
        ],
      },
    )
  return report(loss, subject, `${passes}: ${exempts}`, {
    fix: `on ${node}, run ${RULES}, and see what keeps PREROUTING from reaching kube-proxy's rules`,
  })
}

function diverted(loss: Loss, subject: ServiceSubject): Finding {
  const { fate, series } = loss
  const node = fate.node!
  const { isUnhealthy, failsClusterIP } = proxyOn(node, subject)
  const place = [fate.to?.address, fate.to?.port].filter(Boolean).join(' port ')
  const goes = `${namesOf(loss)} sends packets ${flowOf(series)} on to ${place}, which is no ready endpoint`
  const reachesOthers = series.fates.some(({ end }) => end === 'passed')
  if (fate.to !== undefined && (isUnhealthy || failsClusterIP || reachesOthers))
    return report(loss, subject, `${goes}: kube-proxy's rules there are out of date`, proxyAdvice(node, subject))
  const what = fate.to ? goes : `a program on ${node} answers packets ${flowOf(series)} in place of the endpoints`
  return report(loss, subject, `${what}: another NAT rule takes the port before kube-proxy`, {
    fix: `on ${node}, look in ${RULES} for a DNAT or redirect of port ${series.port} (a hostPort, k3s' svclb)`,
  })
}

function unmasqueraded(loss: Loss, subject: ServiceSubject): Finding {
  const { node, source } = loss.fate
  if (source !== undefined)
    return report(
      loss,
      subject,
      `an SNAT rule on ${node} gives packets for Pods the source ${source}, to which no answer returns`,
      {
        fix: `on ${node}, look in ${RULES} for that address, which the node does not have`,
      },
    )
  const summary =
    `${namesOf(loss)} does not masquerade packets ${flowOf(loss.series)} that it sends to Pods on other nodes, ` +
    `so their answers bypass it`
  return report(loss, subject, summary, {
    fix:
      `on ${node}, look in ${RULES} for what clears kube-proxy's mark 0x4000 or skips its masquerade; ` +
      `kube-proxy's clusterCIDR must not contain the clients`,
  })
}

const RULE_OR_MARK = [
  { cause: "kube-proxy's rules are missing, or a firewall stops what they translate", test: 'ip rule has no fwmark' },
  { cause: "a routing rule, as of a VPN, takes packets with kube-proxy's mark 0x4000", test: 'it has one' },
]

/** kube-proxy rejects the packets of a Service in which it knows no endpoint, and drops those of some clients. */
export function byProxy(loss: Loss, subject: ServiceSubject): Finding | undefined {
  const { node, to, rejection } = loss.fate
  const { isUnhealthy, failsClusterIP, failsAddress, knowsNoEndpoint, symptom } = proxyOn(node!, subject)
  const flow = `packets ${flowOf(loss.series)}`
  if (to !== undefined || rejection === 'prohibited' || rejection === 'reset') return undefined
  if (knowsNoEndpoint)
    return report(
      loss,
      subject,
      `kube-proxy on ${node} drops ${flow}: it knows no endpoint on its node, although there is one`,
      {
        ...(isUnhealthy && proxyAdvice(node!, subject)),
        fix: `see that kube-proxy's node name (--hostname-override) is ${node}, and that it reaches the API server`,
      },
    )
  const why = isUnhealthy ? symptom : 'the node reaches the endpoints, but not the cluster IP'
  if (isUnhealthy || (failsClusterIP && loss.passed === 0))
    return report(loss, subject, `kube-proxy on ${node} has no working rule for ${flow}: ${why}`, {
      ...proxyAdvice(node!, subject),
      ...(!isUnhealthy && { candidates: RULE_OR_MARK }),
    })
  if (!failsAddress || loss.passed > 0 || loss.series.kind !== 'node' || sourceRanges(subject).length > 0) return
  return report(loss, subject, `a netfilter rule on ${node} stops ${flow}, also those of the node itself`, {
    fix: `on ${node}, look for that address in ${RULES}`,
    candidates: [
      { cause: `a firewall on ${node} drops or rejects them`, test: "that rule is in none of kube-proxy's chains" },
      { cause: "kube-proxy's rules are out of date, such as those for source ranges", test: 'it is in one of them' },
      { cause: 'a NAT rule, perhaps left by another mode of kube-proxy, misdirects them', test: 'it is DNAT' },
    ],
  })
}
