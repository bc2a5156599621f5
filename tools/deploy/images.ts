/** The images of this checkout. They are built only after the user has agreed to the plan. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { interruption, OciLayout } from '../../src/adapters/install/index.ts'
import { imagesIn } from '../../src/apps/cli/install/local-images.ts'
import { IMAGES, localTag } from '../../src/install/index.ts'
import type { LocalImages } from '../../src/ports/index.ts'
import { buildInfo } from '../bundle/build-info.ts'
import { areImagesCurrent, LAYOUT } from '../image/built.ts'
import { findEngine } from '../image/container.ts'

export function checkoutImages(version: string, isPlainHttp: boolean): LocalImages {
  const images = imagesIn(new OciLayout(LAYOUT), version, isPlainHttp)
  return {
    ...images,
    async tagFor(architectures) {
      if (areImagesCurrent(architectures)) return images.tagFor(architectures)
      await findEngine(architectures) // rejects if this machine cannot build
      return undefined
    },
    async prepare(architectures) {
      if (!areImagesCurrent(architectures)) await buildImages(architectures)
      return images.prepare(architectures)
    },
  }
}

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

/** The tag that `npm run deploy` gives the images that are built now. */
export function contentTag(): string {
  return localTag(buildInfo('.').version, new OciLayout(LAYOUT).hashOf(IMAGES))
}
