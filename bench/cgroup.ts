import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs'

const IS_V2 = existsSync('/sys/fs/cgroup/cgroup.controllers')
const ROOT = IS_V2 ? '/sys/fs/cgroup' : '/sys/fs/cgroup/cpu'
/** The default of Linux and of kubelet. */
const PERIOD_US = 100_000
/** Linux accepts no smaller quota, so a limit below 10m needs a longer period. */
const MIN_QUOTA_US = 1000

// Kubelet's formulas for the cgroup of a Pod, with cgroup v1 and v2.
const sharesOf = (millicores: number) => Math.max(2, Math.floor(millicores * 1.024))
const weightOf = (millicores: number) => 1 + Math.floor(((sharesOf(millicores) - 2) * 9999) / 262_142)

/** Gives processes the CPU settings of a container. */
export class Cgroup {
  readonly #name: string
  readonly #processFile: string

  constructor(name: string) {
    this.#name = name
    this.#processFile = `${ROOT}/${name}/cgroup.procs`
    mkdirSync(`${ROOT}/${name}`, { recursive: true })
  }

  child(name: string): Cgroup {
    if (IS_V2) this.#write('cgroup.subtree_control', '+cpu')
    return new Cgroup(`${this.#name}/${name}`)
  }

  limit(millicores: number): void {
    const quotaUs = Math.max(MIN_QUOTA_US, (PERIOD_US * millicores) / 1000)
    const periodUs = Math.round((quotaUs * 1000) / millicores)
    if (IS_V2) this.#write('cpu.max', `${quotaUs} ${periodUs}`)
    else {
      this.#write('cpu.cfs_period_us', periodUs)
      this.#write('cpu.cfs_quota_us', quotaUs)
    }
  }

  request(millicores: number): void {
    if (IS_V2) this.#write('cpu.weight', weightOf(millicores))
    else this.#write('cpu.shares', sharesOf(millicores))
  }

  /** With cgroup v1, it sets the shares into which Linux converts the weight of v2. */
  requestAsInV2(millicores: number): void {
    if (IS_V2) this.request(millicores)
    else this.#write('cpu.shares', Math.round((weightOf(millicores) * 1024) / 100))
  }

  add(pid: number): void {
    writeFileSync(this.#processFile, String(pid))
  }

  /** The words that start a program in it. */
  commandFor(...command: readonly string[]): string[] {
    return ['sh', '-ec', `echo $$ > ${this.#processFile}; exec "$@"`, 'sh', ...command]
  }

  /** Its processes go on without a limit. */
  remove(): void {
    const pids = readFileSync(this.#processFile, 'utf8').split('\n').filter(Boolean)
    for (const pid of pids) writeFileSync(`${ROOT}/cgroup.procs`, pid)
    rmdirSync(`${ROOT}/${this.#name}`)
  }

  #write(file: string, value: string | number): void {
    writeFileSync(`${ROOT}/${this.#name}/${file}`, String(value))
  }
}
