/** Builds the images, and has the names under which the cluster gets them. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { posix } from 'node:path'
import { text } from 'node:stream/consumers'
import { buildInfo } from '../bundle/build-info.ts'
import { indexOf } from '../image/built.ts'
import { sha256 } from '../release/files.ts'
import type { Values } from './helm.ts'
import { interruption } from './programs.ts'

export const IMAGES = ['controller', 'speaker']
/** For imported images. Nobody can register a name under .invalid (RFC 2606), and serve others in their place. */
export const NO_REGISTRY = 'metallb.invalid'

/** Prints each step of the build as it begins, so it needs no `step` around it. Rejects with one sentence. */
export async function buildImages(architectures: readonly string[]): Promise<void> {
  const { signal } = interruption
  console.log('building the images')
  const args = ['tools/image/main.ts', `--arch=${architectures.join()}`]
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'inherit', 'pipe'], signal })
  const ended = Promise.all([text(child.stderr), once(child, 'close')])
  const [message, [code]] = await ended.finally(() => signal.throwIfAborted())
  if (code !== 0) throw new Error(message.trim().replace(/^metallb: /, '') || 'the build of the images was killed')
}

/** Kubernetes replaces no Pod whose tag stays, so the tag changes with the contents. */
export function contentTag(): string {
  const hash = sha256(IMAGES.map(name => indexOf(name).digest).join())
  return `${buildInfo('.').version}-deploy.${hash.slice(0, 12)}`
}

export interface DeployedImages {
  /** Undefined if they were imported. */
  readonly registry: string | undefined
  readonly tag: string
}

/** Undefined unless this command has set the images of the release. */
export function deployedImages(values: Values): DeployedImages | undefined {
  const { repository = '', tag = '' } = values.controller?.image ?? {}
  if (!/-deploy\.[0-9a-f]+$/.test(tag)) return undefined
  const registry = posix.dirname(repository)
  return { registry: registry === NO_REGISTRY ? undefined : registry, tag }
}

export function imageArgs({ registry, tag }: DeployedImages): string[] {
  return IMAGES.flatMap(name => [
    '--set',
    `${name}.image.repository=${registry ?? NO_REGISTRY}/${name},${name}.image.tag=${tag}`,
    '--set',
    `${name}.image.pullPolicy=${registry === undefined ? 'Never' : 'IfNotPresent'}`,
  ])
}
