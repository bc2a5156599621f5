/** The files of the images, as a container runtime finds them. */
import { rmSync } from 'node:fs'
import { resolve } from 'node:path'
import { isFresh, must } from '../../../src/lab/index.ts'
import { buildInfo } from '../../../tools/bundle/build-info.ts'
import { OWN_ARCHITECTURE } from '../../../tools/image/layers.ts'
import { whyNoLab } from '../lab/harness.ts'
import { whyNotInstalled } from '../skip.ts'

export const IMAGES = 'build/images'
const UNPACKED = 'build/images.unpacked'
const SLOW = { timeoutMs: 500_000 }

/** This machine's architecture by its name in images. */
export const OWN = OWN_ARCHITECTURE

/** The reason to skip tests that build images and start containers, or undefined. */
export function whyNoImages(): string | undefined {
  return whyNoLab() ?? whyNotInstalled('eu-strip', 'runc', 'skopeo', 'umoci')
}

/** Builds and unpacks the images, unless they are of the same commit and newer than every source. */
async function build(): Promise<void> {
  const { commit } = buildInfo('.')
  if (isFresh(`${UNPACKED}/umoci.json`) && (await labelOf('speaker', 'revision')).startsWith(commit)) return
  rmSync(UNPACKED, { recursive: true, force: true })
  await must([process.execPath, 'tools/image/main.ts', `--arch=${OWN}`], SLOW)
  await must(['umoci', 'unpack', `--image=${IMAGES}:speaker`, UNPACKED])
}

let building: Promise<unknown> | undefined

/**
 * The root folder for containers. All images have the same files. Test files run side by side, so the build takes a
 * lock.
 */
export async function imageRoot(): Promise<string> {
  building ??= must(['flock', import.meta.filename, process.execPath, import.meta.filename], SLOW)
  await building
  return resolve(UNPACKED, 'rootfs')
}

export async function configOf(layout: string, image = 'controller') {
  return JSON.parse(await must(['skopeo', 'inspect', '--config', `oci:${layout}:${image}`])).config
}

export async function labelOf(image: string, name: string): Promise<string> {
  return (await configOf(IMAGES, image)).Labels[`org.opencontainers.image.${name}`]
}

if (import.meta.main) await build()
