import { KubeError } from './kube.ts'

/** The HTTPS server of a speaker or a controller, which serves /metrics and /debug/v1. */
export interface MetricsServer {
  readonly namespace: string
  /** Of the Pod. */
  readonly name: string
  readonly serviceAccount: string
  readonly address: string | undefined
  readonly port: number
  /** The SHA-256 fingerprint that it has published, or why none is known. */
  readonly certificate: { readonly fingerprint: string } | { readonly whyUnknown: string }
}

/** The port of /healthz and /readyz, unless a flag changes it. */
export const HEALTH_PORT = 17472
/** At that port, without authorization: what keeps the daemon from the API server. */
export const CONTACT_PATH = '/debug/v1/contact'

/** Has a code for the cause of a status 403 or 500. The body is for people, and stays as in upstream's MetalLB. */
export const ERROR_HEADER = 'metallb-error'
/** The server could not ask the API server who the caller is, or what the caller may do. */
export const ACCESS_NOT_CHECKED = 'accessNotChecked'
/** The API server does not permit the server to ask that. */
export const REVIEW_FORBIDDEN = 'reviewForbidden'
/** The request needs the verb `post` on its path, which the caller lacks. */
export const NEEDS_POST = 'needsPost'
/** A flag has turned this off, so no permission would help. */
export const TURNED_OFF = 'turnedOff'

export interface MetricsServers {
  /** The body of the answer. Rejects with a KubeError, or with the error of the connection. */
  get(server: MetricsServer, path: string): Promise<string>
  /** The same by plain HTTP and without a token, for the health port. */
  getPlain(server: Pick<MetricsServer, 'namespace' | 'name' | 'port'>, path: string): Promise<string>
}

/** The server cannot check any caller, as with upstream's Roles. */
export class ReviewForbidden extends KubeError {
  /** Kubernetes has a ClusterRole with exactly these two permissions. */
  readonly fix: string

  constructor({ namespace, serviceAccount }: MetricsServer) {
    super('SERVER', `ServiceAccount ${serviceAccount} may not create tokenreviews and subjectaccessreviews`)
    this.fix =
      `kubectl create clusterrolebinding ${namespace}:${serviceAccount}:auth-delegator ` +
      `--clusterrole=system:auth-delegator --serviceaccount=${namespace}:${serviceAccount}`
  }
}
