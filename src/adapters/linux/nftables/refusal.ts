/** Finds out why the kernel refuses a table, because it answers only with an error number. */
import { isBeforeMinLinux, MIN_LINUX } from '../../../core/kubernetes/kernel-version.ts'
import { KNOWN_TABLES } from './known-tables.ts'

/** The message names the cause. */
export class RulesRefused extends Error {}

export interface Kernel {
  /** As `uname -r` prints it. */
  readonly release: string
  readonly hasNftables: boolean
  readonly inUserNamespace: boolean
}

/** SELinux can forbid a container to load modules on demand. */
const LOAD_AT_BOOT = 'If the node has them, load the modules at boot by a file in /etc/modules-load.d'

/** `code` is the kernel's answer to the creation of the table, such as `ENOENT`. */
export function whyRefused(table: string, code: string, kernel: Kernel): string {
  const needs = KNOWN_TABLES.get(table)
  if (needs !== undefined && !kernel.hasNftables)
    return `the kernel lacks nftables, and the rules need the modules nf_tables, ${needs.modules}. ${LOAD_AT_BOOT}`
  if (needs !== undefined && code === 'ENOENT')
    return `the kernel lacks at least one of the modules ${needs.modules}. ${LOAD_AT_BOOT}`
  if (needs?.rewritesPackets && code === 'EPERM' && kernel.inUserNamespace)
    return 'the kernel lets no rule rewrite packets in a user namespace, such as that of an unprivileged container'
  if (needs?.rejectsBeforeRouting && code === 'EOPNOTSUPP' && isBeforeMinLinux(kernel.release))
    return `the rules need ${MIN_LINUX.text} or newer, and the node has ${kernel.release}`
  return `Linux ${kernel.release} refuses the nftables table ${table} with ${code}`
}
