/** Remedies for what events and logs complain about. Kubernetes and other programs give only a text for that. */

type Remedy = readonly [pattern: RegExp, advice: (...values: string[]) => string]

/** The API server's answer to a token that it does not accept. */
export const UNAUTHORIZED = /\/apis?\/\S+: Unauthorized$/
export const NEW_TOKENS = 'see that the ServiceAccount exists, and replace the Pods, which gives them new tokens'

/** The first that fits counts. The groups of the pattern are the values in the advice. */
const REMEDIES: readonly Remedy[] = [
  [UNAUTHORIZED, () => `${NEW_TOKENS}: kubectl rollout restart`],
  [
    /User "(.*?)" cannot (\w+) resource "(.*?)"/,
    (user, verb, resource) => `let a Role or ClusterRole that is bound to ${user} allow "${verb}" for ${resource}`,
  ],
  [
    /failed calling webhook "(.*?)"/,
    name => `repair the webhook ${name}, or delete its ValidatingWebhookConfiguration or MutatingWebhookConfiguration`,
  ],
  [
    /(?:admission webhook "|ValidatingAdmissionPolicy ')(.*?)["']/,
    name => `meet the rule of ${name}, or exempt the object from it`,
  ],
  [
    /exceeded quota: ([\w.-]+)/,
    name => `raise spec.hard of ResourceQuota ${name}, or free some of it: kubectl describe resourcequota ${name}`,
  ],
  [
    /failed quota: (\S+): must specify ([^\s;]+)/,
    (name, wanted) => `give each container ${wanted}, which ResourceQuota ${name} wants, or add a LimitRange`,
  ],
  [
    /(?:minimum|maximum) (\S+) usage per \w+ is ([^\s,]+)/,
    (resource, bound) => `keep the Pod's ${resource} within ${bound}, or change the LimitRange of its namespace`,
  ],
  [/serviceaccount "(.*?)" not found/, name => `create the ServiceAccount ${name}, or correct serviceAccountName`],
  [/RuntimeClass "(.*?)" not found/, name => `create the RuntimeClass ${name}, or correct runtimeClassName of the Pod`],
  [
    /no runtime for "(.*?)" is configured/,
    handler => `configure the handler ${handler} in the node's container runtime, or correct runtimeClassName`,
  ],
  [
    /no PriorityClass with name (\S+) was found/,
    name => `create the PriorityClass ${name}, or correct priorityClassName of the Pod`,
  ],
  [
    /couldn't find key (\S+) in (Secret|ConfigMap) (\S+)/,
    (key, kind, name) => `add the key ${key} to ${kind} ${name}, or correct the key that the Pod names`,
  ],
  [/\bsecret "(.*?)" not found/, name => `create the Secret ${name} in the Pod's namespace, or correct that name`],
  [/configmap "(.*?)" not found/, name => `create the ConfigMap ${name} in the Pod's namespace, or correct that name`],
  [/persistentvolumeclaim "(.*?)" not found/, name => `create the PersistentVolumeClaim ${name}, or correct that name`],
  [/hostPath type check failed: (\S+)/, path => `create ${path} on the node, or correct hostPath of the Pod's volume`],
  [/exec: "(.*?)"/, program => `correct the container's command, or use an image that can run ${program}`],
  [/has runAsNonRoot/, () => "set a numeric runAsUser other than 0 in the container's securityContext"],
  [
    /no IP addresses available/,
    () => "free addresses in the node's Pod range: look at the CNI's IPAM for those of Pods that are gone",
  ],
  [
    /failed to setup network|cni plugin not initialized|NetworkPluginNotReady/i,
    () => 'repair the CNI on the node: see that its Pod runs, and that /etc/cni/net.d has its configuration',
  ],
  [
    /unable to verify the first certificate|signed by unknown authority/,
    () => "let the Pod trust the server's CA: for the API server that is the ConfigMap kube-root-ca.crt",
  ],
  [
    /(?:ECONNREFUSED|ETIMEDOUT|EHOSTUNREACH|ENETUNREACH) (\S+:\d+)/,
    place => `let the Pod reach ${place}: see that it runs, and look at routes, kube-proxy and firewalls`,
  ],
]

/** Undefined for a complaint that is not known. */
export function remedyFor(complaint: string): string | undefined {
  for (const [pattern, advice] of REMEDIES) {
    const [found, ...values] = pattern.exec(complaint) ?? []
    if (found !== undefined) return advice(...values)
  }
  return undefined
}
