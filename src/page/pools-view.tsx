/** The addresses of each pool, and who has them. */
import { useMemo, useRef, useState } from 'preact/hooks'
import { formatAddress, parseAddress, type Range, rangeContains, rangeSize } from '../core/ip/index.ts'
import type { Kept, Model, PoolRow, QuarantinedRow } from '../inspect/console/index.ts'
import { type Cell, cellSize, cellsOf, closerLook, type Held, partsIn, rangeText } from './blocks.ts'
import { clock, count } from './text.ts'

/** More pools than these are closed at first. */
const OPEN_AT_FIRST = 4

export function PoolsView({ model: { pools, services, quarantined } }: { readonly model: Model }) {
  const held = useMemo(
    () => services.flatMap(({ id, addresses }) => addresses.flatMap(text => heldOf(text, id))),
    [services],
  )
  return (
    <section aria-labelledby="pools">
      <h2 id="pools">Pools</h2>
      {pools.length === 0 && <p>There is no IPAddressPool.</p>}
      <p class="legend">
        <span class="cell used">10</span> a Service has it <span class="cell free">11</span> free{' '}
        <span class="cell kept">12</span> reserved, or used by the cluster itself{' '}
        <span class="cell quarantined">13</span> in quarantine
      </p>
      {pools.map(pool => (
        <Pool key={pool.id} pool={pool} held={held} quarantined={quarantined} isOpen={pools.length <= OPEN_AT_FIRST} />
      ))}
    </section>
  )
}

function heldOf(text: string, by: string): Held[] {
  const address = parseAddress(text)
  return address === undefined ? [] : [{ ...address, by }]
}

interface PoolProps {
  readonly pool: PoolRow
  readonly held: readonly Held[]
  readonly quarantined: readonly QuarantinedRow[]
  readonly isOpen: boolean
}

function Pool({ pool, held, quarantined, isOpen }: PoolProps) {
  const [isShown, setShown] = useState(isOpen)
  const ranges = pool.ranges.flatMap(span => rangeOf(span))
  const own = held.filter(one => ranges.some(range => rangeContains(range, one)))
  const size = ranges.reduce((sum, range) => sum + rangeSize(range), 0n)
  const used = new Set(own.map(formatAddress)).size
  return (
    <details open={isShown} onToggle={({ currentTarget }) => setShown(currentTarget.open)}>
      <summary>
        <b>{pool.id}</b> {used} of {sizeText(size)} addresses used
        {!pool.isAutomatic && <small> only for Services that ask for it</small>}
      </summary>
      {pool.problems.map(problem => (
        <p key={problem} class="bad">
          {problem}
        </p>
      ))}
      {isShown &&
        ranges.map(range => (
          <Addresses key={rangeText(range)} range={range} held={own} kept={pool.kept} quarantined={quarantined} />
        ))}
    </details>
  )
}

function rangeOf({ from, to }: { readonly from: string; readonly to: string }): Range[] {
  const [first, last] = [parseAddress(from), parseAddress(to)]
  return first && last ? [{ family: first.family, first: first.value, last: last.value }] : []
}

function sizeText(size: bigint): string {
  if (size <= 1_000_000n) return size.toLocaleString('en')
  const exponent = String(size.toString(2).length - 1)
  const isExact = (size & (size - 1n)) === 0n
  return `${isExact ? '' : 'more than '}2${exponent.replace(/\d/g, digit => '⁰¹²³⁴⁵⁶⁷⁸⁹'[Number(digit)]!)}`
}

interface AddressesProps {
  readonly range: Range
  readonly held: readonly Held[]
  readonly kept: readonly Kept[]
  readonly quarantined: readonly QuarantinedRow[]
}

function Addresses({ range, held, kept, quarantined }: AddressesProps) {
  const [part, setPart] = useState<Range>()
  const shown = part ?? range
  const marks = {
    kept: kept.flatMap(rangeOf),
    quarantined: quarantined.flatMap(({ id }) => rangeOf({ from: id, to: id })),
  }
  const heading = useRef<HTMLParagraphElement>(null)
  const show = (next?: Range) => {
    setPart(next)
    heading.current?.focus() // the pressed button disappears, and the keyboard would lose its place
  }
  return (
    <>
      <p ref={heading} tabIndex={-1}>
        {part === undefined ? (
          rangeText(range)
        ) : (
          <>
            <button type="button" onClick={() => show()}>
              Back to {rangeText(range)}
            </button>{' '}
            {rangeText(part)}
          </>
        )}
        {cellSize(shown) > 1n && <small> in blocks of {sizeText(cellSize(shown))} addresses</small>}
      </p>
      <div class="cells">
        {cellsOf(shown, held).map(cell =>
          cell.range.first === cell.range.last ? (
            <AddressCell key={cell.range.first} cell={cell} kept={kept} quarantined={quarantined} />
          ) : (
            <BlockCell key={cell.range.first} cell={cell} {...marks} onOpen={show} />
          ),
        )}
      </div>
    </>
  )
}

function AddressCell({
  cell: { range, held },
  kept,
  quarantined,
}: Omit<AddressesProps, 'held' | 'range'> & { cell: Cell }) {
  const address = { family: range.family, value: range.first }
  const text = formatAddress(address)
  const short = text.slice(text.search(/[^.:]*$/)) || '0'
  const [owner] = held
  if (owner !== undefined) {
    const title = `${text}: ${held.map(({ by }) => by).join(', ')}`
    return (
      <a class="cell used" href={`#services/${owner.by}`} title={title} aria-label={title}>
        {short}
      </a>
    )
  }
  const quarantine = quarantined.find(({ id }) => id === text)
  const reason = kept.find(span => rangeOf(span).some(other => rangeContains(other, address)))?.why
  const state = quarantine === undefined ? (reason === undefined ? 'free' : 'kept') : 'quarantined'
  const title =
    quarantine === undefined
      ? (reason ?? 'free')
      : `in quarantine until ${clock(quarantine.until)}, released by ${quarantine.by}`
  return (
    <span class={`cell ${state}`} role="img" title={`${text}: ${title}`} aria-hidden={state === 'free'}>
      {short}
    </span>
  )
}

interface BlockProps {
  readonly cell: Cell
  readonly kept: readonly Range[]
  readonly quarantined: readonly Range[]
  readonly onOpen: (part: Range) => void
}

function BlockCell({ cell, onOpen, ...all }: BlockProps) {
  const { range, held } = cell
  const [kept, quarantined] = [partsIn(range, all.kept), partsIn(range, all.quarantined)]
  const title = [
    `${rangeText(range)}: ${count(held.length, 'address', 'addresses')} used of ${sizeText(rangeSize(range))}`,
    ...(kept.length > 0 ? ['some reserved'] : []),
    ...(quarantined.length > 0 ? [`${quarantined.length} in quarantine`] : []),
  ].join(', ')
  const state = held.length > 0 ? 'block' : quarantined.length > 0 ? 'quarantined' : kept.length > 0 ? 'kept' : 'free'
  if (state === 'free') return <span class="cell free" title={title} aria-hidden="true" />
  const share = 0.2 + (0.8 * held.length) / Number(rangeSize(range))
  return (
    <button
      type="button"
      class={`cell ${state}`}
      style={{ '--share': `${Math.round(share * 100)}%` }}
      title={title}
      aria-label={title}
      onClick={() => onOpen(closerLook(cell, [...kept, ...quarantined]))}
    >
      {held.length || ''}
    </button>
  )
}
