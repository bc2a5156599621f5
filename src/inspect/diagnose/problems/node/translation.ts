/** Problems of kube-proxy and of other NAT rules: test packets do not get the address of an endpoint. */
import { shortList } from '../../../../core/text/words.ts'
import type { ServiceSubject } from '../../facts.ts'
import { type Description, flowOf, lossProblem, RULES } from '../../path/losses.ts'
import type { Loss } from '../../path/model.ts'
import { pathOf } from '../../path/observe.ts'
import { proxyOn } from '../../path/proxy.ts'
import { defineProblems } from '../../problem.ts'

export const TRANSLATION = defineProblems([
  lossProblem({
    code: 'notTranslated',
    check: 'kube-proxy',
    seen: "a node passes test packets on with the Service's address, or sends them to what is no endpoint",
    matches: ({ end }) => end === 'untranslated' || end === 'diverted' || end === 'unmasqueraded',
    describe: (loss, subject) =>
      (loss.end === 'untranslated' ? untranslated : loss.end === 'diverted' ? diverted : unmasqueraded)(loss, subject),
  }),
])

const EXEMPTED = 'a rule there exempts them from NAT (NOTRACK, or ACCEPT in the nat table)'

function untranslated(loss: Loss, subject: ServiceSubject): Description {
  const { node, nodes, address, isInferred } = loss
  const { advice, symptom, isUnhealthy, failsClusterIP, failsAddress } = proxyOn(node!, subject)
  const statement = `${shortList(nodes)} sends packets ${flowOf(loss)} to no endpoint`
  if (isUnhealthy) return { statement, cause: `kube-proxy has no rule for them, and ${symptom}`, ...advice }
  if (failsClusterIP || failsAddress)
    return {
      statement,
      cause: "kube-proxy's rule for them is missing or not in effect",
      ...advice,
      candidates: [
        { cause: `kube-proxy on ${node} has no rule for the Service`, test: `${RULES} lacks ${address}` },
        { cause: EXEMPTED, test: 'it has that address' },
      ],
    }
  const fix = `on ${node}, look for the address, the port and notrack in ${RULES}`
  if (!isInferred) return { statement, cause: EXEMPTED, fix }
  // The kernel also asks who has the address after a ping to it, while a filter drops what is translated.
  return {
    statement,
    cause: 'they seem to get no DNAT',
    fix,
    candidates: [
      { cause: EXEMPTED, test: "the rule comes before kube-proxy's in PREROUTING" },
      {
        cause: `a firewall on ${node} drops them after their translation`,
        test: 'the rule is in FORWARD, or there is none',
      },
    ],
  }
}

function diverted(loss: Loss, subject: ServiceSubject): Description {
  const { node, nodes, to, port } = loss
  const { advice, isUnhealthy, failsClusterIP } = proxyOn(node!, subject)
  const fix = `on ${node}, look in ${RULES} for a DNAT or redirect of port ${port} (a hostPort, k3s' svclb)`
  const cause = 'another NAT rule takes the port before kube-proxy'
  if (to === undefined)
    return {
      statement: `${node} answers packets ${flowOf(loss)}, and none was seen to reach an endpoint`,
      cause: `${cause}, or a proxy forwards them`,
      fix: `if clients get wrong answers, then ${fix}`,
    }
  const place = [to.address, to.port].filter(Boolean).join(' port ')
  const statement = `${shortList(nodes)} sends packets ${flowOf(loss)} on to ${place}, which is no ready endpoint`
  const reachesOthers = pathOf(subject).observations.some(
    one => one.start === loss.start && one.through === node && one.port === port && one.to && !one.missed,
  )
  if (isUnhealthy || failsClusterIP || reachesOthers)
    return { statement, cause: "kube-proxy's rules there are out of date", ...advice }
  return { statement, cause, fix }
}

function unmasqueraded(loss: Loss): Description {
  const { node, nodes, source } = loss
  if (source !== undefined)
    return {
      statement: `an SNAT rule on ${node} gives packets for Pods the source ${source}, to which no reply returns`,
      fix: `on ${node}, look in ${RULES} for that address, which the node does not have`,
    }
  return {
    statement: `${shortList(nodes)} does not masquerade packets ${flowOf(loss)} that it sends to Pods on other nodes`,
    impact: 'their replies bypass it',
    fix:
      `on ${node}, look in ${RULES} for what clears kube-proxy's mark 0x4000 or skips its masquerade; ` +
      "kube-proxy's clusterCIDR must not contain the clients",
  }
}
