/** `metallbctl install`: gives the installer its ports. */
import { isAbsolute, join } from 'node:path'
import {
  BundledFiles,
  catchInterruptions,
  clusterPrograms,
  registries,
  requireProgram,
  resolveKubeconfig,
  terminal,
} from '../../../adapters/install/index.ts'
import { systemClock } from '../../../adapters/system/clock.ts'
import { sha256 } from '../../../adapters/system/hash.ts'
import { writeAtomically } from '../../../adapters/system/text-file.ts'
import { Failed } from '../../../inspect/failed.ts'
import { type ImageSource, install, NO_IMAGES, NOTHING_CHANGED } from '../../../install/index.ts'
import type { LocalImages } from '../../../ports/index.ts'
import { EXIT, UsageError } from '../command.ts'
import { ownCommand, usersShell } from '../own-command.ts'
import { runCommand } from '../run-command.ts'
import { INSTALL, type InstallOptions, optionsOf } from './flags.ts'
import { openImages } from './local-images.ts'
import { productOf, RELEASE_REGISTRY } from './product.ts'

/** What differs between `metallbctl install` and `npm run deploy`. */
export interface Caller {
  /** The commands as the user types them. */
  readonly metallbctl: string
  readonly install: string
  /** The file that Node runs as metallbctl. */
  readonly script: string
  /** The images for a run without `--images`. */
  readonly ownImages?: (version: string, isPlainHttp: boolean) => LocalImages
}

export function installCommand(args: string[]): Promise<number> {
  const caller = { metallbctl: ownCommand(), install: `${ownCommand()} install`, script: process.argv[1]! }
  return runCommand({ ...INSTALL, run: given => runInstaller(optionsOf(given, process.cwd()), caller) }, args)
}

/** @throws UsageError, Failed */
export async function runInstaller(options: InstallOptions, caller: Caller): Promise<number> {
  const source = sourceOf(options, caller)
  catchInterruptions()
  const files = new BundledFiles()
  const product = productOf(files)
  const [images, kubeconfig] = await open(options, caller, source, product.version).catch(error => {
    throw new Failed(`${error.message}\n\n${NOTHING_CHANGED}`)
  })
  terminal.print(`Context: ${kubeconfig.context} (${kubeconfig.server})`)
  const host = {
    programs: clusterPrograms(kubeconfig.copy, caller.script, files),
    images,
    registries: registries(options.isPlainHttp, files),
    terminal,
    clock: systemClock,
    hash: sha256,
    writeFile: (name: string, text: string) => writeAtomically(join(options.folder, name), text),
  }
  const invocation = {
    metallbctl: caller.metallbctl,
    install: caller.install,
    context: kubeconfig.context,
    kubeconfig: kubeconfig.origin,
    shell: usersShell(),
  }
  await install(host, { options, source, invocation, product })
  return EXIT.ok
}

function sourceOf({ images, registry, isDryRun }: InstallOptions, { ownImages }: Caller): ImageSource {
  if (images === undefined ? ownImages : isAbsolute(images)) return { kind: 'local' }
  if (images === undefined && RELEASE_REGISTRY === undefined) {
    if (isDryRun) return { kind: 'none' }
    throw new Failed(NO_IMAGES)
  }
  if (registry !== undefined)
    throw new UsageError('--registry is where an archive is pushed: name the archive, or that registry, with --images')
  return images === undefined
    ? { kind: 'release', registry: RELEASE_REGISTRY! }
    : { kind: 'registry', registry: images }
}

async function open(options: InstallOptions, { ownImages }: Caller, source: ImageSource, version: string) {
  const { images: path, isPlainHttp } = options
  let images: LocalImages | undefined
  if (source.kind === 'local')
    images = path ? await openImages(path, version, isPlainHttp) : ownImages!(version, isPlainHttp)
  await requireProgram('kubectl')
  return [images, await resolveKubeconfig(options)] as const
}
