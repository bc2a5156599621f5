/** The images: where they come from, and the names under which the cluster gets them. */
import type { Setting, Values } from './values.ts'

export const IMAGES = ['controller', 'speaker']
export const ARCHITECTURES = ['amd64', 'arm64']
/** For imported images. Nobody can register a name under .invalid (RFC 2606), and serve others in their place. */
export const NO_REGISTRY = 'metallb.invalid'
/** Stands for the tag of images that are not built yet. */
export const UNKNOWN_TAG = 'TAG'
export const PULL_SECRET = 'metallb-registry'

const LOCAL_TAG = /-deploy\.[0-9a-f]+$/
/** Upstream's tags begin with a v. */
const RELEASE_TAG = /^\d+\.\d+\.\d+(-[\w.-]+)?$/

/**
 * `release` is the registry that a release's metallbctl knows, and `registry` one that the user has named. A build of a
 * clone has `none`, which is enough for a dry run.
 */
export type ImageSource =
  { readonly kind: 'local' | 'none' } | { readonly kind: 'registry' | 'release'; readonly registry: string }

export const NO_IMAGES =
  'this build knows no images: name a registry or an OCI archive with --images, ' +
  'or run npm run deploy in a clone, which builds them'

export interface DeployedImages {
  /** Undefined if they are imported. */
  readonly registry: string | undefined
  readonly tag: string
}

/** Kubernetes replaces no Pod whose tag stays, so the tag of local images changes with their contents. */
export const localTag = (version: string, hash: string): string => `${version}-deploy.${hash.slice(0, 12)}`

/** Also of upstream's tags. */
export const versionOfTag = (tag: string): string => tag.replace(LOCAL_TAG, '').replace(/^v(?=\d)/, '')

export const areSameImages = (one: DeployedImages, other: DeployedImages): boolean =>
  one.registry === other.registry && one.tag === other.tag

export const hasLocalTag = ({ tag }: DeployedImages): boolean => LOCAL_TAG.test(tag)

export const hostOf = (registry: string): string => registry.split('/')[0]!

export const referenceOf = (name: string, { registry = NO_REGISTRY, tag }: Partial<DeployedImages>): string =>
  `${registry}/${name}:${tag}`

export const referencesOf = (images: Partial<DeployedImages>): string[] => IMAGES.map(name => referenceOf(name, images))

export const pullPolicyOf = ({ registry }: DeployedImages): string =>
  registry === undefined ? 'Never' : 'IfNotPresent'

/** Undefined unless the image has a name that this command gives. */
export function deployedImages(values: Values): DeployedImages | undefined {
  const { repository = '', tag = '' } = values.controller?.image ?? {}
  const [, registry] = /^(.+)\/(?:controller|speaker)$/.exec(repository) ?? []
  if (registry === undefined || !(LOCAL_TAG.test(tag) || RELEASE_TAG.test(tag))) return undefined
  return { registry: registry === NO_REGISTRY ? undefined : registry, tag }
}

export function imageArgs(images: DeployedImages): string[] {
  return IMAGES.flatMap(name => [
    '--set',
    `${name}.image.repository=${images.registry ?? NO_REGISTRY}/${name},${name}.image.tag=${images.tag}`,
    '--set',
    `${name}.image.pullPolicy=${pullPolicyOf(images)}`,
  ])
}

/** Helm replaces a list as a whole, so this repeats the user's Secrets. */
export function pullSecretSetting({ imagePullSecrets = [] }: Values): Setting {
  return ['imagePullSecrets', [...imagePullSecrets.filter(({ name }) => name !== PULL_SECRET), { name: PULL_SECRET }]]
}
