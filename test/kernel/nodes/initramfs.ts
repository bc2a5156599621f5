/** The file system of a node in QEMU: Debian's programs and kernel modules, and the speaker's image in /image. */
import { chmodSync, cpSync, globSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { blobPath } from '../../../src/adapters/install/index.ts'
import { must } from '../../../src/lab/index.ts'
import { areImagesCurrent, LAYOUT } from '../../../tools/image/built.ts'
import type { Platform } from './platforms.ts'

/** The other drivers would take long to unpack under emulation. */
const MODULES = [
  'modules.{order,builtin*}',
  'kernel/{net,lib,crypto,drivers/virtio}',
  'kernel/drivers/net/{virtio_net,net_failover}.ko*',
]

export async function buildImage({ architecture }: Platform): Promise<void> {
  if (areImagesCurrent([architecture])) return
  await must([process.execPath, 'tools/image/main.ts', `--arch=${architecture}`], { timeoutMs: 500_000 })
}

/** Node.js with its flags and the program, without the name of the daemon. */
export async function entryPointOf(platform: Platform): Promise<string[]> {
  const { config } = await inspectImage(platform, '--config')
  return config.Entrypoint.slice(0, -1)
}

/** Writes the archive into `dir` and returns its path. The daemons find a copy of the folder `mounted` at its path. */
export async function buildInitramfs(platform: Platform, dir: string, mounted: string): Promise<string> {
  const root = join(dir, 'root')
  addPrograms(platform, root)
  await addModules(platform, root)
  await addImage(platform, join(root, 'image'))
  cpSync(mounted, join(root, 'image', mounted), { recursive: true })
  cpSync(join(import.meta.dirname, 'init.sh'), join(root, 'init'))
  chmodSync(join(root, 'init'), 0o755)
  await must(['sh', '-ec', 'cd "$0"; find . | cpio --create --format=newc >"$0.cpio"', root])
  return `${root}.cpio`
}

function addPrograms({ programs }: Platform, root: string): void {
  const isNeeded = (path: string) => !/\/usr\/(share|lib\/.*\/(gconv|perl-base))$/.test(path)
  cpSync(programs, root, { recursive: true, verbatimSymlinks: true, filter: isNeeded })
  for (const folder of ['bin', 'sbin', 'lib', 'lib64']) symlinkSync(`usr/${folder}`, join(root, folder))
}

async function addModules({ kernel }: Platform, root: string): Promise<void> {
  const version = readdirSync(join(kernel, 'lib/modules'))[0]!
  const folder = join('lib/modules', version)
  for (const path of globSync(MODULES, { cwd: join(kernel, folder) }))
    cpSync(join(kernel, folder, path), join(root, folder, path), { recursive: true })
  await must(['depmod', `--basedir=${root}`, version])
}

async function addImage(platform: Platform, folder: string): Promise<void> {
  mkdirSync(folder)
  for (const digest of (await inspectImage(platform)).Layers)
    await must(['tar', '-xf', join(LAYOUT, blobPath(digest)), '-C', folder])
}

async function inspectImage({ architecture }: Platform, ...flags: string[]) {
  const inspect = ['skopeo', `--override-arch=${architecture}`, 'inspect', ...flags, `oci:${LAYOUT}:speaker`]
  return JSON.parse(await must(inspect))
}
