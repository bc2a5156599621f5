/** The control group of a node, in which its kubelet makes those of the Pods. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { run, waitFor } from '../../../../src/lab/index.ts'

const ROOT = '/sys/fs/cgroup'
const IS_V2 = existsSync(join(ROOT, 'cgroup.controllers'))
/** A group has the weight of one process, although a node runs many. The files are those of v1 and v2. */
const CPU_WEIGHTS = { 'cpu.shares': '4096', 'cpu.weight': '400' }
/** What the kubelet and runc use of cgroup v2. */
const CONTROLLERS = ['cpuset', 'cpu', 'io', 'memory', 'pids']
/** With cgroup v2, the child group that takes over the processes of a group. */
const LEAF = 'system'
const MAX_ATTEMPTS = 100
const CPU_PERIOD_US = 100_000

/** The hierarchies of cgroup v1, such as `cpu,cpuacct`, and the group of this process in each. */
function hierarchies(): { options: string; folder: string; own: string }[] {
  const lines = readFileSync('/proc/self/cgroup', 'utf8').matchAll(/^\d+:([^:]+):(.*)$/gm)
  return [...lines].map(([, controllers = '', own = '']) => ({
    options: controllers.replace('name=', 'none,name='),
    folder: join(ROOT, controllers.replace('name=', '')),
    own,
  }))
}

/** With cgroup v2 the group of this process cannot pass on controllers, so the node's group lies in the root. */
function foldersOf(name: string): string[] {
  return IS_V2 ? [join(ROOT, name)] : hierarchies().map(({ folder, own }) => join(folder, own, name))
}

/** Returns the files to which a process writes its pid to join the group. */
export function createCgroup(name: string): string[] {
  if (IS_V2) enableControllers(ROOT)
  const folders = foldersOf(name)
  for (const folder of folders) {
    mkdirSync(folder, { recursive: true })
    for (const [file, weight] of Object.entries(CPU_WEIGHTS))
      if (existsSync(join(folder, file))) writeFileSync(join(folder, file), weight)
    if (IS_V2) continue
    for (const file of ['cpuset.cpus', 'cpuset.mems'])
      if (existsSync(join(folder, file))) writeFileSync(join(folder, file), readFileSync(join(dirname(folder), file)))
  }
  return folders.map(folder => join(folder, 'cgroup.procs'))
}

/** Lets the kubelet make groups in the node's. Returns the files by which further processes of the node join it. */
export function delegateCgroup(name: string): string[] {
  if (!IS_V2) return foldersOf(name).map(folder => join(folder, 'cgroup.procs'))
  enableControllers(join(ROOT, name))
  return [join(ROOT, name, LEAF, 'cgroup.procs')]
}

/**
 * Passes the controllers of a v2 group on to its children. The kernel refuses while the group has processes, so they
 * move to a child. The root of the machine is exempt from this rule, but not the root that a container sees.
 */
function enableControllers(folder: string): void {
  const words = (file: string): string[] => readFileSync(join(folder, file), 'utf8').match(/\S+/g) ?? []
  const missing = CONTROLLERS.filter(controller => !words('cgroup.controllers').includes(controller))
  if (missing.length > 0) throw new Error(`the cgroup ${folder} lacks the controllers ${missing.join(', ')}`)
  // All in one write: `cpu` alone is accepted beside processes, and then no process can join a child.
  const request = CONTROLLERS.map(controller => `+${controller}`).join(' ')
  // Processes start and end meanwhile.
  for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
    if (tryWrite(join(folder, 'cgroup.subtree_control'), request, 'EBUSY')) return
    mkdirSync(join(folder, LEAF), { recursive: true })
    for (const pid of words('cgroup.procs')) tryWrite(join(folder, LEAF, 'cgroup.procs'), pid, 'ESRCH')
  }
  throw new Error(`the cgroup ${folder} has processes that cannot be moved: ${words('cgroup.procs').join(', ')}`)
}

/** Returns false if the kernel answers with the expected error. */
function tryWrite(file: string, text: string, expectedCode: string): boolean {
  try {
    writeFileSync(file, text)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== expectedCode) throw error
    return false
  }
}

/** Shell commands that show a node its own group as the root. */
export function cgroupMounts(): string[] {
  if (IS_V2) return [`mount -t cgroup2 cgroup2 ${ROOT}`]
  const mounts = hierarchies().map(
    ({ options, folder }) => `mkdir ${folder}; mount -t cgroup -o ${options} cgroup ${folder}`,
  )
  return [`mount -t tmpfs tmpfs ${ROOT}`, ...mounts]
}

/** With cgroup v1, only one of the group's folders has a controller's file. */
function fileOf(name: string, file: string): string | undefined {
  return foldersOf(name)
    .map(folder => join(folder, file))
    .find(path => existsSync(path))
}

/** Stops or resumes all processes of the group. Does nothing if there is no such group. */
export function setFrozen(name: string, isFrozen: boolean): void {
  const file = fileOf(name, IS_V2 ? 'cgroup.freeze' : 'freezer.state')
  const [frozen, thawed] = IS_V2 ? ['1', '0'] : ['FROZEN', 'THAWED']
  if (file !== undefined) writeFileSync(file, isFrozen ? frozen : thawed)
}

export function limitCpu(name: string, cores: number | 'unlimited'): void {
  const [file, unlimited] = IS_V2 ? ['cpu.max', 'max'] : ['cpu.cfs_quota_us', '-1']
  writeFileSync(fileOf(name, file)!, cores === 'unlimited' ? unlimited : String(Math.round(cores * CPU_PERIOD_US)))
}

/** The processes of the group and of the groups in it. */
export async function pidsOf(name: string): Promise<string[]> {
  const { stdout } = await run(['find', foldersOf(name)[0]!, '-name', 'cgroup.procs', '-exec', 'cat', '{}', '+'])
  return stdout.match(/^[1-9]\d*$/gm) ?? []
}

/** The kernel refuses until the last process of the group has ended. */
export async function removeCgroup(name: string): Promise<void> {
  for (const folder of foldersOf(name).filter(folder => existsSync(folder))) {
    const isRemoved = async () => (await run(['find', folder, '-depth', '-type', 'd', '-delete'])).code === 0
    await waitFor(isRemoved, `the processes of ${folder} to end`)
  }
}
