/** Problems of a node whose speaker cannot be queried, often for the very fault that hurts clients. Others test it. */
import { isLost } from '../../facts.ts'
import { warn } from '../../finding.ts'
import { whyOutOfReach } from '../../path/suspects.ts'
import { testedIn } from '../../path/tested-endpoints.ts'
import { defineProblems } from '../../problem.ts'

export const SILENT_NODE = defineProblems([
  {
    code: 'nodeCutOff',
    check: 'node-reached',
    seen: 'neither the API server nor another speaker reaches a node, and a Pod there is still an endpoint',
    unless: 'its kubelet answers',
    breaks: { first: 'podNode', last: 'podReply' },
    affects: ['installation'],
    service: subject =>
      [...new Set(testedIn(subject).flatMap(({ node, answered }) => (answered.length === 0 && node) || []))]
        .filter(node => isLost(node, subject) && !subject.clues?.hung?.includes(node))
        .map(node =>
          warn(`${node} is down or cut off, and its Pods still get traffic`, {
            cause: 'neither the API server nor a speaker reaches it',
            node,
            fix: `repair ${node} or its network; Kubernetes removes its endpoints after about 50 s`,
            candidates: whyOutOfReach(node),
          }),
        ),
  },
  {
    code: 'kubeProxyDown',
    check: 'kube-proxy',
    seen: "a speaker cannot be queried, and kube-proxy's health port fails on its node and not on another",
    breaks: { first: 'forwarded', last: 'forwarded' },
    affects: ['installation'],
    service: ({ probes }) =>
      (probes?.withoutProxy ?? []).map(node =>
        warn(`kube-proxy does not work on ${node}`, {
          cause: 'its health port fails there, and not on other nodes',
          node,
          fix: `see why kube-proxy on ${node} does not run, hangs or cannot write its rules: read its events and log`,
        }),
      ),
  },
])
