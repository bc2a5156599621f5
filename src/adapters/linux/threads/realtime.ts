/** Finds out why a thread did not get real-time scheduling, because EPERM has several causes. */
import { readFileSync } from 'node:fs'
import { ERRNO, errorName } from '../ffi.ts'
import { isInUserNamespace } from '../user-namespace.ts'

const CAP_SYS_NICE = 23n

export interface Privileges {
  /** /proc/thread-self/status */
  readonly status: string
  readonly inUserNamespace: boolean
}

export function whyNotRealtime(errorNumber: number, { status, inUserNamespace }: Privileges = ownPrivileges()): string {
  if (errorNumber !== ERRNO.EPERM) return `the kernel refuses it: ${errorName(errorNumber)}`
  const capabilities = BigInt(`0x${/^CapEff:\s*([0-9a-f]+)$/m.exec(status)?.[1] ?? 0}`)
  if (((capabilities >> CAP_SYS_NICE) & 1n) === 0n) return 'CAP_SYS_NICE is missing'
  if (inUserNamespace) return 'CAP_SYS_NICE does not count in a user namespace'
  return 'the cgroup has no real-time budget: cpu.rt_runtime_us is 0 (CONFIG_RT_GROUP_SCHED)'
}

function ownPrivileges(): Privileges {
  return {
    status: readFileSync('/proc/thread-self/status', 'utf8'),
    inUserNamespace: isInUserNamespace(),
  }
}
