/** The vtysh commands that lead from one frr.conf to the next without a reload, where only routes differ. */
import type { Block } from './block.ts'

interface Line {
  /** The lines that lead to it, as in `router bgp 64500`, `address-family ipv4 unicast`. */
  readonly inside: readonly string[]
  readonly block: Block
}

/** Undefined if more than routes differ: that takes a reload. */
export function updateBetween(before: readonly Block[], after: readonly Block[]): string[] | undefined {
  const [old, now] = [linesOf(before), linesOf(after)]
  const gone = [...old].filter(([key]) => !now.has(key)).map(([, line]) => line)
  const fresh = [...now].filter(([key]) => !old.has(key)).map(([, line]) => line)
  if (![...gone, ...fresh].every(isOfRoutes)) return undefined
  const isFilter = ({ inside }: Line) => inside.length === 0
  const networks = [...gone.filter(line => !isFilter(line)), ...fresh.filter(line => !isFilter(line))]
  return [
    'configure terminal',
    // FRR announces a new network with the filters that it has at that moment.
    ...gone.filter(isFilter).map(({ block }) => `no ${block.line}`),
    ...fresh.filter(isFilter).flatMap(({ block }) => [block.line, ...entryOf(block)]),
    ...gone.filter(line => !isFilter(line)).flatMap(({ inside, block }) => within(inside, `no ${block.line}`)),
    ...fresh.filter(line => !isFilter(line)).flatMap(({ inside, block }) => within(inside, block.line)),
    'end',
    ...refreshes(after, [...gone, ...fresh].filter(isFilter), networks),
  ]
}

/** Whether a network is no longer announced. */
export function withdraws(before: readonly Block[], after: readonly Block[]): boolean {
  const now = linesOf(after)
  return [...linesOf(before)].some(([key, { block }]) => block.line.startsWith('network ') && !now.has(key))
}

/**
 * Lines by their text and position. An entry of a route map counts as one line, as a part of it would mean something
 * else.
 */
function linesOf(blocks: readonly Block[], inside: readonly string[] = []): Map<string, Line> {
  return new Map(
    blocks.flatMap(block => {
      const { line, lines } = block
      if (lines === undefined || line.startsWith('route-map ')) {
        const text = [...inside, line, ...(lines ?? []).map(entry => entry.line)].join('\n')
        return [[text, { inside, block }] as const]
      }
      return [...linesOf(lines, [...inside, line])]
    }),
  )
}

function isOfRoutes({ inside, block: { line } }: Line): boolean {
  if (inside.length === 0)
    return /^(ip|ipv6) prefix-list \S+ seq \d+ (permit|deny) \S+$|^route-map \S+-out permit \d+$/.test(line)
  return line.startsWith('network ')
}

function entryOf({ lines }: Block): string[] {
  return lines === undefined ? [] : [...lines.map(({ line }) => ` ${line}`), 'exit']
}

function within(inside: readonly string[], line: string): string[] {
  const [router, family] = inside
  return [router!, ` ${family}`, `  ${line}`, ' exit-address-family', 'exit']
}

/**
 * After a change of filters FRR re-evaluates announced networks only seconds later, unless `clear bgp` asks for it.
 * That matters for networks that stay, with other attributes or no longer for every neighbor.
 */
function refreshes(after: readonly Block[], filters: readonly Line[], networks: readonly Line[]): string[] {
  const changed = new Set(networks.map(({ block }) => block.line.replace('network ', '')))
  const stays = filters.some(({ block }) => {
    const [, prefix] = / permit (\S+\/\d+)$/.exec(block.line) ?? []
    return prefix !== undefined && !changed.has(prefix)
  })
  if (!stays) return []
  const vrfs = after.flatMap(({ line }) => (line.startsWith('router bgp ') ? (line.split(' vrf ')[1] ?? '') : []))
  return vrfs.map(vrf => `clear bgp ${vrf === '' ? '' : `vrf ${vrf} `}* soft out`)
}
