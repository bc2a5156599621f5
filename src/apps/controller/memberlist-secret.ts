import { type SecretResource, secrets } from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/object.ts'
import { type KubeApi, KubeError } from '../../ports/index.ts'
import { Fatal, type Platform } from '../daemon.ts'
import type { ControllerFlags } from './flags.ts'

const deployments: ResourceType<KubeObject> = {
  group: 'apps',
  version: 'v1',
  kind: 'Deployment',
  plural: 'deployments',
  namespaced: true,
}

/**
 * Creates the Secret with the speakers' common key if a flag names it and it does not exist: 16 random bytes in
 * unpadded base64, owned by the controller's Deployment. @throws Fatal
 */
export async function ensureMemberlistSecret(platform: Platform<ControllerFlags>): Promise<void> {
  if (platform.flags['ml-secret-name'] === '') return
  try {
    await platform.contact.ask(kube => ensure(kube, platform))
  } catch (error) {
    throw new Fatal({ op: 'startup', error, msg: 'failed to create memberlist secret' })
  }
}

async function ensure(kube: KubeApi, options: Platform<ControllerFlags>): Promise<void> {
  const { flags, log, namespace } = options
  const name = flags['ml-secret-name']
  const present = await kube.list(secrets, { namespace, fieldSelector: `metadata.name=${name}` })
  if (present.length > 0) {
    log.debug({ op: 'CreateMlSecret', msg: 'secret already exists, nothing to do' })
    return
  }
  try {
    await kube.create(secrets, await newSecret(kube, options))
    log.info({ op: 'CreateMlSecret', msg: 'secret successfully created' })
  } catch (error) {
    if (!(error instanceof KubeError && error.code === 'ALREADY_EXISTS')) throw error // another controller was faster
  }
}

async function newSecret(
  kube: KubeApi,
  { flags, namespace, random }: Platform<ControllerFlags>,
): Promise<SecretResource> {
  const name = flags['ml-secret-name']
  const owner = await kube.get(deployments, { namespace, name: flags.deployment })
  const uid = owner.metadata.uid ?? ''
  const key = Buffer.from(random.bytes(16)).toString('base64').replaceAll('=', '')
  return {
    metadata: {
      name,
      namespace,
      ownerReferences: [{ apiVersion: 'apps/v1', kind: 'Deployment', name: flags.deployment, uid }],
    },
    type: 'Opaque',
    data: { secretkey: Buffer.from(key).toString('base64') },
  }
}
