/** Reads a kubeconfig's user: token, client certificate, password or plugin, and impersonation. */
import { createSecureContext } from 'node:tls'
import { type Fields, isFields } from '../../core/collections/fields.ts'
import type { Access, Identity } from './access.ts'
import { ExecIdentity } from './exec-plugin.ts'
import type { Section } from './kubeconfig.ts'
import type { PluginPolicy } from './kuberc.ts'

type Who = Pick<Access, 'identity' | 'renew'>

/** A context without a user. */
export const NOBODY: Who = { identity: async () => ({}), renew: () => false }

/** @throws CredentialsError */
export function identityOf(user: Section, cluster: Section, policy: PluginPolicy): Who {
  if (user.has('auth-provider')) user.fail('auth-provider', 'is not supported, use exec')
  const headers = impersonation(user)
  if (user.has('exec')) {
    const exec = execOf(user, cluster, policy)
    const identity = async (): Promise<Identity> => ({ ...(await exec.identity()), headers })
    return {
      identity,
      renew: () => {
        exec.forget()
        return true
      },
    }
  }
  const identity = { ...keyPair(user), ...basic(user, headers), token: tokenOf(user) }
  return { identity: async () => identity, renew: () => false }
}

/** A token file takes precedence over the token, as in client-go. */
function tokenOf(user: Section): string | undefined {
  const text = user.file('tokenFile')?.trim()
  return text === '' ? user.fail('tokenFile', 'the file is empty') : (text ?? user.text('token'))
}

function keyPair(user: Section): Pick<Identity, 'cert' | 'key'> {
  const cert = user.pem('client-certificate')
  const key = user.pem('client-key')
  if (cert === undefined && key === undefined) return {}
  if (cert === undefined) return user.fail('client-certificate', 'is missing, but there is a client-key')
  if (key === undefined) return user.fail('client-key', 'is missing, but there is a client-certificate')
  try {
    createSecureContext({ cert, key })
  } catch (error) {
    user.fail('client-certificate', `cannot be used with client-key: ${(error as Error).message}`)
  }
  return { cert, key }
}

/** https://kubernetes.io/docs/reference/access-authn-authz/authentication/#user-impersonation */
function impersonation(user: Section): Identity['headers'] {
  const as = user.text('as')
  if (as === undefined) return undefined
  const [uid, groups] = [user.text('as-uid'), user.texts('as-groups')]
  const extra = user.has('as-user-extra') ? user.child('as-user-extra') : undefined
  const headerOf = (key: string) => [`Impersonate-Extra-${encodeURIComponent(key)}`, extra!.texts(key)]
  return {
    'Impersonate-User': as,
    ...(uid !== undefined && { 'Impersonate-Uid': uid }),
    ...(groups.length > 0 && { 'Impersonate-Group': groups }),
    ...Object.fromEntries(Object.keys(extra?.fields ?? {}).map(headerOf)),
  }
}

function basic(user: Section, headers: Identity['headers']): Pick<Identity, 'headers'> {
  const name = user.text('username')
  if (name === undefined) return { headers }
  const authorization = `Basic ${Buffer.from(`${name}:${user.text('password') ?? ''}`).toString('base64')}`
  return { headers: { ...headers, authorization } }
}

function execOf(user: Section, cluster: Section, policy: PluginPolicy): ExecIdentity {
  const section = user.child('exec')
  const apiVersion = section.text('apiVersion') ?? ''
  if (!/^client\.authentication\.k8s\.io\/v1(beta1)?$/.test(apiVersion))
    section.fail('apiVersion', `"${apiVersion}" is not client.authentication.k8s.io/v1 or v1beta1`)
  if (section.text('interactiveMode') === 'Always') section.fail('interactiveMode', 'Always is not supported')
  const command = section.text('command') ?? section.fail('command', 'is missing')
  const env = section.list('env').map(item => {
    if (!isFields(item) || typeof item.name !== 'string') return section.fail('env', 'must hold mappings with a name')
    return [item.name, String(item.value ?? '')] as const
  })
  return new ExecIdentity(
    {
      where: section.where,
      command: /[/\\]/.test(command) ? section.path('command')! : command,
      policy,
      args: section.texts('args'),
      env: Object.fromEntries(env),
      apiVersion,
      cluster: section.flag('provideClusterInfo') ? clusterInfo(cluster) : undefined,
    },
    () => Date.now(),
  )
}

const EXEC_EXTENSION = 'client.authentication.k8s.io/exec'

/** The type Cluster of client.authentication.k8s.io/v1, with the content of files. */
function clusterInfo(cluster: Section): Fields {
  const named = ['server', 'tls-server-name', 'insecure-skip-tls-verify', 'proxy-url', 'disable-compression']
  const ca = cluster.pem('certificate-authority')
  const extension = cluster.list('extensions').find(item => isFields(item) && item.name === EXEC_EXTENSION) as
    | Fields
    | undefined
  return {
    ...Object.fromEntries(named.filter(name => cluster.has(name)).map(name => [name, cluster.fields[name]])),
    ...(ca !== undefined && { 'certificate-authority-data': Buffer.from(ca).toString('base64') }),
    ...(extension !== undefined && { config: extension.extension }),
  }
}
