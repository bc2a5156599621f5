/** The control group of a node, in which its kubelet makes those of the Pods. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { run, waitFor } from '../../../src/lab/index.ts'

const ROOT = '/sys/fs/cgroup'
const IS_V2 = existsSync(join(ROOT, 'cgroup.controllers'))
/** With cgroup v1 a group has the weight of one process, although a node runs many. */
const CPU_SHARES = '4096'

/** The hierarchies of cgroup v1, such as `cpu,cpuacct`, and the group of this process in each. */
function hierarchies(): { options: string; folder: string; own: string }[] {
  const lines = readFileSync('/proc/self/cgroup', 'utf8').matchAll(/^\d+:([^:]+):(.*)$/gm)
  return [...lines].map(([, controllers = '', own = '']) => ({
    options: controllers.replace('name=', 'none,name='),
    folder: join(ROOT, controllers.replace('name=', '')),
    own,
  }))
}

/** With cgroup v2 only the root may have both processes and groups with controllers, so the node's group lies there. */
function foldersOf(name: string): string[] {
  return IS_V2 ? [join(ROOT, name)] : hierarchies().map(({ folder, own }) => join(folder, own, name))
}

/** Returns the files to which a process writes its pid to join the group. */
export function createCgroup(name: string): string[] {
  const folders = foldersOf(name)
  for (const folder of folders) {
    mkdirSync(folder, { recursive: true })
    if (IS_V2) continue
    for (const file of ['cpuset.cpus', 'cpuset.mems'])
      if (existsSync(join(folder, file))) writeFileSync(join(folder, file), readFileSync(join(dirname(folder), file)))
    if (existsSync(join(folder, 'cpu.shares'))) writeFileSync(join(folder, 'cpu.shares'), CPU_SHARES)
  }
  return folders.map(folder => join(folder, 'cgroup.procs'))
}

/** Lets the kubelet make groups in the node's. Returns the files by which further processes of the node join it. */
export function delegateCgroup(name: string): string[] {
  const folders = foldersOf(name)
  if (!IS_V2) return folders.map(folder => join(folder, 'cgroup.procs'))
  const words = (file: string) => readFileSync(join(folders[0]!, file), 'utf8').match(/\S+/g) ?? []
  const processes = join(folders[0]!, 'system/cgroup.procs')
  mkdirSync(dirname(processes))
  for (const pid of words('cgroup.procs')) writeFileSync(processes, pid)
  for (const controller of words('cgroup.controllers'))
    writeFileSync(join(folders[0]!, 'cgroup.subtree_control'), `+${controller}`)
  return [processes]
}

/** Shell commands that show a node its own group as the root. */
export function cgroupMounts(): string[] {
  if (IS_V2) return [`mount -t cgroup2 cgroup2 ${ROOT}`]
  const mounts = hierarchies().map(
    ({ options, folder }) => `mkdir ${folder}; mount -t cgroup -o ${options} cgroup ${folder}`,
  )
  return [`mount -t tmpfs tmpfs ${ROOT}`, ...mounts]
}

/** The kernel refuses until the last process of the group has ended. */
export async function removeCgroup(name: string): Promise<void> {
  for (const folder of foldersOf(name).filter(folder => existsSync(folder))) {
    const isRemoved = async () => (await run(['find', folder, '-depth', '-type', 'd', '-delete'])).code === 0
    await waitFor(isRemoved, `the processes of ${folder} to end`)
  }
}
