import { readFileSync } from 'node:fs'

/** Content of uid_map in the initial user namespace. */
const EVERY_USER = /^\s*0\s+0\s+4294967295\s*$/

/** The kernel grants less there than the capabilities of the process suggest. */
export function isInUserNamespace(): boolean {
  try {
    return !EVERY_USER.test(readFileSync('/proc/self/uid_map', 'utf8'))
  } catch {
    return false // the kernel has no user namespaces
  }
}
