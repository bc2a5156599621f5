/** Problems of the installation as a whole, and of the controller. */

import { groupBy } from '../../../../core/collections/group-by.ts'
import type { Reason } from '../../../../core/reasons/reason.ts'
import { seeDocs } from '../../../../core/text/manual.ts'
import { controllerTrouble, nodeAgentsOf } from '../../../explain/index.ts'
import { type Cluster, CONTROLLER_LEASE, podsOf, versionOf } from '../../../source/index.ts'
import { logEvidence, shortLine, wholeLine } from '../../causes/daemon-errors.ts'
import { controllersNotDeleted, type PodTrouble, podTroubleOf } from '../../causes/pod-trouble.ts'
import { controllerComplaints } from '../../causes/processes.ts'
import { whyWebhookFails } from '../../causes/webhook.ts'
import { whyNoPod } from '../../causes/workloads.ts'
import { isLost, namespaceOf, type ServiceFacts } from '../../facts.ts'
import { fail, pass, skipped, unknown, warn } from '../../finding.ts'
import { defineProblems } from '../../problem.ts'

/** Without these, controller and speakers wait and do nothing. */
const NEEDED = ['ipaddresspools', 'l2advertisements', 'bgpadvertisements', 'bgppeers', 'bfdprofiles', 'communities']

export const INSTALLATION = defineProblems([
  {
    check: 'processes',
    cluster: ({ cluster, isLive, isBundle }) => {
      if (cluster.pods !== undefined) return undefined
      return isLive || isBundle
        ? unknown('the Pods of MetalLB cannot be read')
        : skipped('the files contain no Pods of MetalLB', { isUntested: true })
    },
  },
  {
    code: 'crdsMissing',
    check: 'crds',
    seen: "the API server does not know one of MetalLB's kinds",
    affects: ['controller', 'installation', 'pool', 'advertisement'],
    cluster({ cluster: { missing = [] } }) {
      const lacking = NEEDED.filter(kind => missing.includes(kind))
      if (lacking.length === 0) return undefined
      return fail(`the API server does not know MetalLB's ${lacking.join(', ')}`, {
        cause: 'a CustomResourceDefinition is missing or too old',
        fix: 'apply the CustomResourceDefinitions of the installed version: deploy/crds',
      })
    },
  },
  {
    code: 'noController',
    check: 'controller',
    seen: 'the controller has no Pod, or only such as are being deleted',
    affects: ['webhook', 'allocation'],
    sparesTraffic: true,
    cluster({ cluster, clues }) {
      if (cluster.pods === undefined || controllersNotDeleted(cluster).length > 0) return undefined
      return fail('no controller runs', {
        impact: 'no Service gets an address',
        fix: describeController(cluster),
        ...whyNoPod('controller', namespaceOf(cluster), { cluster, clues }),
      })
    },
  },
  {
    code: 'controllerNodeLost',
    check: 'controller',
    seen: "controller or webhook fail, and the controller's node is not ready, or nobody hears its speaker",
    affects: ['allocation'],
    sparesTraffic: true,
    cluster(gathered) {
      const node = lostControllerNode(gathered)
      if (node === undefined) return undefined
      return fail(`the controller's node ${node} is down or cut off`, {
        impact: 'addresses and configuration cannot be changed',
        reason: 'nodeNotReady',
        fix:
          `repair ${node} or its network; if it stays unreachable, ` +
          `delete the controller's Pod, so that another node runs it`,
      })
    },
  },
  {
    code: 'controllerDown',
    check: 'controller',
    seen: "the controller's Pod is not ready, or nobody renews its Lease",
    unless: 'its whole node is lost',
    isSymptom: true,
    stage: 'controller',
    affects: ['webhook', 'allocation'],
    sparesTraffic: true,
    cluster(gathered) {
      const { cluster } = gathered
      const trouble = controllerTrouble(cluster)
      const pods = controllersNotDeleted(cluster)
      if (trouble === undefined || pods[0] === undefined || lostControllerNode(gathered) !== undefined) return undefined
      const ailment = trouble.code === 'podNotReady' ? podTroubleOf(pods[0], gathered) : abandoned(trouble, gathered)
      return fail('the controller is not working', {
        reason: trouble.code,
        isTimeout: trouble.code === 'leaseAbandoned',
        fix: describeController(cluster),
        ...ailment,
      })
    },
  },
  {
    code: 'leaseOfAnother',
    check: 'controller',
    seen: "the Service waits for an address, and the controller's Lease is held by none of its Pods",
    affects: ['allocation'],
    cluster({ cluster, clues: { leaseHolder } = {} }) {
      const names = podsOf('controller', cluster.pods).map(({ metadata }) => metadata.name)
      if (leaseHolder === undefined || names.length === 0 || controllerTrouble(cluster) !== undefined) return undefined
      if (names.some(name => leaseHolder.startsWith(name))) return undefined
      const lease = `Lease ${CONTROLLER_LEASE}`
      return warn('no controller leads', {
        cause: `${lease} is held by ${leaseHolder}, which is none of its Pods`,
        fix: `stop that process if it still runs, and then delete ${lease} in namespace ${namespaceOf(cluster)}`,
      })
    },
  },
  {
    code: 'controllerLate',
    check: 'controller',
    seen: "the controller's Lease has expired, but it still answers",
    isSymptom: true,
    stage: 'controller',
    sparesTraffic: true,
    cluster({ cluster: { lateLease } }) {
      if (lateLease === undefined) return undefined
      return warn('the controller runs, but renews its Lease late', {
        cause: `it should do so every 2 s, and last did at ${lateLease.spec?.renewTime}`,
        isTimeout: true,
        fix: 'see whether its node or the API server is overloaded',
      })
    },
  },
  { check: 'controller', cluster: ({ cluster }) => cluster.pods && pass('the controller runs') },
  {
    code: 'apiServerSlow',
    check: 'api-server',
    seen: 'the API server takes more than a second for `/version`, twice',
    affects: ['timeouts'],
    sparesTraffic: true,
    cluster({ clues: { slowApiServerMs: ms } = {} }) {
      if (ms === undefined) return undefined
      return warn(`the API server takes ${(ms / 1000).toFixed(1)} s to answer`, {
        impact: 'addresses and announcements may come late',
        fix: 'see whether the API server or etcd is overloaded, or only your connection to them is slow',
      })
    },
  },
  {
    code: 'webhookUnreachable',
    check: 'webhook',
    seen: 'the API server fails to call the webhook in a dry run',
    unless: 'the controller, which serves it, is not working',
    isSymptom: true,
    stage: 'webhook',
    affects: ['webhook'],
    sparesTraffic: true,
    cluster(gathered) {
      const { cluster } = gathered
      if (cluster.webhookTrouble === undefined) return undefined
      if (controllerTrouble(cluster) !== undefined || lostControllerNode(gathered) !== undefined) return undefined
      const lost = controllerNodes(cluster).find(node => isLost(node, gathered))
      const { cause, fix } =
        lost === undefined
          ? whyWebhookFails(cluster.webhookTrouble, gathered)
          : { cause: `one controller is on ${lost}, which is down or cut off`, fix: `repair ${lost} or its network` }
      return fail('the API server cannot reach the webhook', {
        impact: 'the configuration cannot be changed',
        cause,
        evidence: [cluster.webhookTrouble],
        fix,
      })
    },
  },
  {
    code: 'versionsDiffer',
    check: 'versions',
    seen: 'the images of controller and speakers have different tags',
    cluster({ cluster: { pods } }) {
      const running = [...podsOf('controller', pods), ...podsOf('speaker', pods)].filter(versionOf)
      const versions = groupBy(running, versionOf)
      if (versions.size < 2) return undefined
      return warn('controller and speakers are of different versions', {
        evidence: [...versions].map(
          ([version, group]) => `${version}: ${group.map(({ metadata }) => metadata.name).join(', ')}`,
        ),
      })
    },
  },
  {
    code: 'nodeAgentProblem',
    check: 'node-agent',
    seen: "a node agent's Pod is not ready, or it reports that a feature cannot work",
    sparesTraffic: true,
    cluster: ({ cluster }) =>
      nodeAgentsOf(cluster).problems.map(({ node, message }) =>
        warn(message, {
          node,
          fix: `remove that cause, or turn the feature off; ${seeDocs('docs/reference/node-agent.md#problems')}`,
        }),
      ),
  },
  {
    code: 'secondInstallation',
    check: 'other-installation',
    seen: 'another namespace has speakers for the same class of Services',
    affects: ['allocation', 'address'],
    cluster({ cluster: { otherInstallations: others = [] } }) {
      if (others.length === 0) return undefined
      return fail(`MetalLB is installed a second time, in namespace ${others.join(', ')}, for the same Services`, {
        fix: 'remove one, and divide the work by the selectors of pools and advertisements',
      })
    },
  },
])

/** A controller that is ready and does not renew its Lease says why in its log. */
function abandoned({ message }: Reason, gathered: ServiceFacts): PodTrouble {
  const said = controllerComplaints(gathered)
  if (said.length === 0) return { cause: `its Lease is abandoned (${message})` }
  return {
    cause: `it does not renew its Lease, and logs "${shortLine(said.at(-1)!)}"`,
    evidence: logEvidence(said),
    fix: `let the controller reach the API server, and write its Lease: ${wholeLine(said.at(-1)!)}`,
  }
}

/** The controller's node, if the controller fails and so does everything else on that node. */
function lostControllerNode(gathered: ServiceFacts): string | undefined {
  const { cluster } = gathered
  if (controllerTrouble(cluster) === undefined && cluster.webhookTrouble === undefined) return undefined
  const nodes = controllerNodes(cluster)
  return nodes.every(node => isLost(node, gathered)) ? nodes[0] : undefined
}

function controllerNodes({ pods }: Cluster): string[] {
  return podsOf('controller', pods).map(({ spec }) => spec?.nodeName ?? '')
}

function describeController(cluster: Cluster): string {
  return `kubectl -n ${namespaceOf(cluster)} describe pods -l component=controller, and read its log`
}
