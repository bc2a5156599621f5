/** Why the API server does not reach the webhook: each object on the path is compared with the controller. */
import type { PodResource } from '../../../api/index.ts'
import { shortList } from '../../../core/text/words.ts'
import { areUnread, containerOf, podsOf, settingOf } from '../../source/index.ts'
import type { ClusterEvidence } from '../facts.ts'
import type { Fault } from '../finding.ts'
import { webhookErrorIn } from '../foreign/kubernetes.ts'
import { labelsUnder } from './selectors.ts'

const DEFAULT_PORT = 9443

/** `error` is that of the API server. */
export function whyWebhookFails(error: string, known: ClusterEvidence): Fault {
  const [leftover] = known.cluster.leftoverWebhooks ?? []
  if (leftover !== undefined)
    return {
      cause: `the ValidatingWebhookConfiguration ${leftover} is left over from a former release`,
      fix: `kubectl delete validatingwebhookconfiguration ${leftover}`,
    }
  const [pod] = podsOf('controller', known.cluster.pods)
  const port = Number(pod && settingOf(pod, 'webhook-port')) || DEFAULT_PORT
  const { cause, isAboutCertificate } = webhookErrorIn(error)
  if (isAboutCertificate)
    return {
      cause,
      fix:
        "give the ValidatingWebhookConfiguration the caBundle of the controller's certificate: " +
        'without --disable-cert-rotation, a restart of the controller renews both',
    }
  const policies = shortList(known.clues?.isolatedBy?.ingress ?? [])
  const fault = pod && (whyNotServed(pod) ?? whyMisdirected(error, pod, port, known))
  if (fault !== undefined) return fault
  if (policies !== '')
    return {
      cause: `NetworkPolicy ${policies} does not allow port ${port}`,
      fix: `allow ingress to the controller's port ${port}`,
    }
  return {
    cause,
    fix: `let the API server reach port ${port} of the controller: a firewall, a proxy or the CNI is between`,
  }
}

function whyNotServed(pod: PodResource): Fault | undefined {
  if (settingOf(pod, 'webhook-mode') !== 'disabled') return undefined
  return {
    cause: 'the controller has --webhook-mode=disabled',
    fix: 'remove that flag, or delete the ValidatingWebhookConfiguration',
  }
}

function whyMisdirected(
  error: string,
  pod: PodResource,
  port: number,
  { cluster }: ClusterEvidence,
): Fault | undefined {
  const { name, namespace } = webhookErrorIn(error)
  if (name === undefined || areUnread(cluster, 'services')) return undefined
  const service = cluster.services.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace)
  if (service === undefined)
    return {
      cause: `there is no Service ${namespace}/${name}`,
      fix: 'create it, or correct clientConfig.service in the ValidatingWebhookConfiguration',
    }
  const { selector = {}, ports: [{ targetPort = port } = {}] = [] } = service.spec ?? {}
  const { labels = {} } = pod.metadata
  const keys = Object.keys(selector).filter(key => selector[key] !== labels[key])
  if (keys.length > 0)
    return {
      cause:
        `Service ${name} selects ${labelsUnder(keys, selector)}, ` +
        `and the controller has ${labelsUnder(keys, labels)}`,
      fix: `correct spec.selector of Service ${namespace}/${name}`,
    }
  if ((containerOf(pod)?.ports?.find(one => one.name === targetPort)?.containerPort ?? targetPort) === port)
    return undefined
  return {
    cause: `Service ${name} has targetPort ${targetPort}, and the controller listens on ${port}`,
    fix: `correct the targetPort of Service ${namespace}/${name}`,
  }
}
