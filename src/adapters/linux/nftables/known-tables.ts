/** The tables of this release, and what each needs of the kernel. */

interface Needs {
  readonly modules: string
  readonly rewritesPackets?: boolean
  readonly rejectsBeforeRouting?: boolean
}

const TABLES = {
  'metallb-keep-connections': {
    modules: 'nft_ct, nft_counter (in older kernels), nft_dup_ipv4, nft_dup_ipv6, nft_reject_ipv4 and nft_reject_ipv6',
    rewritesPackets: true,
    rejectsBeforeRouting: true,
  },
  'metallb-avoid-dead-nodes': { modules: 'nft_ct, nft_chain_nat, nft_nat, nft_masq and nft_numgen' },
  'metallb-ping': {
    modules:
      'nft_ct, nft_chain_nat, nft_nat, nft_redir, nft_fib_ipv4, nft_fib_ipv6, nft_reject_ipv4 and nft_reject_ipv6',
    rejectsBeforeRouting: true,
  },
  'metallb-return-path': { modules: 'nft_ct, nft_fib_ipv4 and nft_fib_ipv6' },
} satisfies Record<string, Needs>

export type TableName = keyof typeof TABLES

export const KNOWN_TABLES: ReadonlyMap<string, Needs> = new Map(Object.entries(TABLES))
