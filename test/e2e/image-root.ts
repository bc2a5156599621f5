/** The files of the images, as a container runtime finds them. */
import { existsSync, rmSync } from 'node:fs'
import { resolve } from 'node:path'
import { isFresh, must } from '../../src/lab/index.ts'
import { buildInfo } from '../../tools/build-info.ts'
import { ARCHITECTURES } from '../../tools/image/layers.ts'
import { whyNotInstalled } from '../skip.ts'
import { whyNoLab } from './harness.ts'

export const IMAGES = 'build/images'
const UNPACKED = 'build/images.unpacked'

/** This machine's architecture by its name in images. */
export const [OWN = ''] = Object.entries(ARCHITECTURES).find(([, node]) => node === process.arch) ?? []

/** The reason to skip tests that build images and start containers, or undefined. */
export function whyNoImages(): string | undefined {
  return whyNoLab() ?? whyNotInstalled('eu-strip', 'runc', 'skopeo', 'umoci')
}

/** Builds the images, unless they are of the same commit and newer than every source. */
export async function buildImages(): Promise<void> {
  const { commit } = buildInfo('.')
  if (isFresh(`${IMAGES}/index.json`) && (await labelOf('speaker', 'revision')).startsWith(commit)) return
  rmSync(UNPACKED, { recursive: true, force: true })
  await must([process.execPath, 'tools/image.ts', `--arch=${OWN}`], { timeoutMs: 500_000 })
}

let root: Promise<string> | undefined

/** The root folder for containers. All images have the same files. */
export function imageRoot(): Promise<string> {
  root ??= unpack()
  return root
}

async function unpack(): Promise<string> {
  await buildImages()
  if (!existsSync(UNPACKED)) await must(['umoci', 'unpack', `--image=${IMAGES}:speaker`, UNPACKED])
  return resolve(UNPACKED, 'rootfs')
}

export async function labelOf(image: string, name: string): Promise<string> {
  const { config } = JSON.parse(await must(['skopeo', 'inspect', '--config', `oci:${IMAGES}:${image}`]))
  return config.Labels[`org.opencontainers.image.${name}`]
}
