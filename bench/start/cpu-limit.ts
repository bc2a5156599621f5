import { existsSync, mkdirSync, rmdirSync, writeFileSync } from 'node:fs'

const IS_V2 = existsSync('/sys/fs/cgroup/cgroup.controllers')
const CGROUP = `/sys/fs/cgroup/${IS_V2 ? '' : 'cpu/'}metallb-bench-start`
/** The default of Linux and of kubelet. */
const PERIOD_US = 100_000

/** Creates a cgroup like that of a container with this CPU limit. Returns the words that run a command in it. */
export function limitCpu(millicores: number): string[] {
  mkdirSync(CGROUP, { recursive: true })
  writeFileSync(`${CGROUP}/${IS_V2 ? 'cpu.max' : 'cpu.cfs_quota_us'}`, String((PERIOD_US * millicores) / 1000))
  return ['sh', '-ec', `echo $$ > ${CGROUP}/cgroup.procs; exec "$@"`, 'sh']
}

/** Its processes must have ended. */
export function removeCpuLimit(): void {
  rmdirSync(CGROUP)
}
