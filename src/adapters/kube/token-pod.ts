/** Finds out in which Pod this process runs, without a request: the kubelet mounts a token that names the Pod. */
import { isFields } from '../../core/collections/fields.ts'
import type { Access } from './access.ts'

export interface OwnPod {
  readonly name: string
  readonly uid: string
  /** Name of its service account. */
  readonly account: string
}

/** Undefined with a kubeconfig, and for a token that is not bound to a Pod. */
export async function podOfToken(access: Pick<Access, 'source' | 'identity'>): Promise<OwnPod | undefined> {
  if (access.source !== 'in-cluster') return undefined
  const { token = '' } = await access.identity()
  const claims = claimsOf(token)
  const name = textAt(claims, 'kubernetes.io', 'pod', 'name')
  const uid = textAt(claims, 'kubernetes.io', 'pod', 'uid')
  const account = textAt(claims, 'kubernetes.io', 'serviceaccount', 'name')
  return name && uid && account ? { name, uid, account } : undefined
}

/** The claims are the second of the three parts of a JSON Web Token (RFC 7519 section 3). */
function claimsOf(token: string): unknown {
  const [, payload = ''] = token.split('.')
  try {
    return JSON.parse(Buffer.from(payload, 'base64url').toString())
  } catch {
    return undefined // the token has another format
  }
}

function textAt(claims: unknown, ...path: string[]): string | undefined {
  const found = path.reduce((value, field) => (isFields(value) ? value[field] : undefined), claims)
  return typeof found === 'string' ? found : undefined
}
