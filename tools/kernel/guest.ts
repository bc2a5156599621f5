/**
 * A virtual machine with Debian's kernel and no network device. It sees the files of this machine, and keeps its
 * changes to them in memory.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, globSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { basename, join } from 'node:path'
import { must } from '../../src/lab/host/command.ts'
import { CONTAINER_PACKAGES, KERNEL, PATH } from '../../test/framework/programs.ts'
import { KERNEL_PARAMETERS, qemuCommand } from './qemu.ts'

const MAX_MINUTES = 40
/** What init.sh needs to mount the root. Afterwards the kernel loads modules by itself. */
const BOOT_MODULES = ['virtio_pci', '9pnet_virtio', '9p', 'overlay']

const EMULATION = {
  /** Has no AVX, which is slow to emulate. */
  cpu: 'Nehalem',
  /** The guest's clock counts instructions, so a slow or busy host makes no test time out. */
  icount: 'shift=2',
}

type Command = readonly string[]

/** Runs the commands in turn, shows their output and returns their exit codes. Both machines can write to `dir`. */
export async function runInGuest(commands: readonly Command[], dir: string): Promise<number[]> {
  const version = readdirSync(join(KERNEL, 'lib/modules'))[0]!
  const codesFile = join(dir, 'exit-codes')
  writeFileSync(codesFile, '')
  writeFileSync(join(dir, 'commands.sh'), scriptOf(commands, codesFile))
  console.log(`metallb: booting Linux ${version} in QEMU`)
  await runQemu({
    ...EMULATION,
    smp: '1',
    m: '2G',
    nic: 'none',
    virtfs: [
      'local,path=/,mount_tag=root,security_model=none,readonly=on,multidevs=remap',
      `local,path=${dir.replaceAll(',', ',,')},mount_tag=shared,security_model=none`,
    ],
    kernel: join(KERNEL, globSync('{boot,usr/lib/modules/*}/vmlinuz*', { cwd: KERNEL })[0]!),
    initrd: await buildInitramfs(version, dir),
    append: `console=ttyS0 ${KERNEL_PARAMETERS} SHARED="${dir}" MODULES="${KERNEL}/lib/modules"`,
  })
  const codes = readFileSync(codesFile, 'utf8').match(/\d+/g) ?? []
  if (codes.length < commands.length) throw new Error('the virtual machine stopped early: see its output above')
  return codes.map(Number)
}

async function runQemu(options: Readonly<Record<string, string | string[]>>): Promise<void> {
  const [program = '', ...args] = qemuCommand('qemu-system-x86_64', options)
  const qemu = spawn(program, args, {
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: MAX_MINUTES * 60_000,
  })
  qemu.stdout.pipe(process.stdout)
  const [code] = await once(qemu, 'close')
  if (qemu.killed) throw new Error(`the virtual machine did not finish within ${MAX_MINUTES} minutes`)
  if (code !== 0) throw new Error('QEMU failed: see its message above')
}

function scriptOf(commands: readonly Command[], codesFile: string): string {
  const quote = (word: string) => `'${word.replaceAll("'", "'\\''")}'`
  return [
    `export PATH=${quote(PATH)} HOME=${quote(homedir())}`,
    `cd ${quote(process.cwd())}`,
    ...commands.map(command => `${command.map(quote).join(' ')} </dev/null; echo $? >>${quote(codesFile)}`),
  ].join('\n')
}

async function buildInitramfs(version: string, dir: string): Promise<string> {
  const root = join(dir, 'initramfs')
  mkdirSync(join(root, 'modules'), { recursive: true })
  cpSync(join(CONTAINER_PACKAGES, 'bin/busybox'), join(root, 'busybox'))
  writeFileSync(join(root, 'init'), readFileSync(new URL('init.sh', import.meta.url)), { mode: 0o755 })
  const modprobe = ['modprobe', `--dirname=${KERNEL}`, `--set-version=${version}`, '--show-depends', '--all']
  const needed = await must([...modprobe, ...BOOT_MODULES], { env: { PATH } })
  // The number keeps the order in which they must be loaded.
  for (const [i, module] of [...new Set(needed.match(/(?<=^insmod ).*\.ko\S*/gm))].entries())
    cpSync(module, join(root, 'modules', `${10 + i}-${basename(module)}`))
  const pack = 'cd "$0"; ./busybox unxz modules/*.xz; find . | ./busybox cpio -o -H newc >"$0.cpio"'
  await must(['sh', '-ec', pack, root])
  return `${root}.cpio`
}
