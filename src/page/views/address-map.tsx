/** The addresses of a pool, one block at a time. The URL has the chosen address, and so the block. */
import { useState } from 'preact/hooks'
import { type Address, formatAddress, parseAddress, type Range, rangeContains, rangeSize } from '../../core/ip/index.ts'
import type { Model, PoolRow, ServiceRow, Span } from '../../inspect/console/index.ts'
import { useAddress } from '../live.tsx'
import { Card, Few, Meter } from '../parts/layout.tsx'
import { Links } from '../parts/links.tsx'
import { clock } from '../text.ts'
import { changeQuery, useRoute } from '../use-route.tsx'
import { addressesIn, blocksOf, rangeText } from './blocks.ts'

const USES = {
  used: 'a Service has it',
  free: 'free',
  kept: 'reserved, or used by the cluster',
  quarantined: 'in quarantine',
}

type Use = keyof typeof USES

export function rangesOf(spans: readonly Span[]): Range[] {
  return spans.flatMap(({ from, to }) => {
    const [first, last] = [parseAddress(from), parseAddress(to)]
    return first && last ? { family: first.family, first: first.value, last: last.value } : []
  })
}

interface Props {
  readonly pool: PoolRow
  /** Those with an address of the pool. */
  readonly services: readonly ServiceRow[]
  readonly model: Model
}

export function AddressMap({ pool, services, model }: Props) {
  const chosen = parseAddress(useRoute().query.address ?? '')
  const used = new Set(services.flatMap(({ addresses }) => addresses))
  const quarantined = new Set(model.quarantined.map(({ id }) => id))
  const kept = rangesOf(pool.kept)
  const parsed = (texts: Iterable<string>) => [...texts].flatMap(text => parseAddress(text) ?? [])
  const held = parsed(used)
  const marked = [
    ...held,
    ...parsed([...quarantined, ...pool.kept.map(({ from }) => from)]),
    ...(chosen ? [chosen] : []),
  ]
  const blocks = blocksOf(rangesOf(pool.ranges), marked)
  const block = blocks.find(one => chosen && rangeContains(one, chosen)) ?? blocks[0]
  if (block === undefined) return null
  const words = pool.services === undefined ? { ...USES, free: 'not known' } : USES
  const stateOf = (address: Address): Use => {
    if (used.has(formatAddress(address))) return 'used'
    if (quarantined.has(formatAddress(address))) return 'quarantined'
    return kept.some(range => rangeContains(range, address)) ? 'kept' : 'free'
  }
  const legend = (
    <ul class="legend" aria-label="Legend">
      {Object.entries(words).map(([use, text]) => (
        <li key={use}>
          <span class={`cell ${use}`} />
          {text}
        </li>
      ))}
    </ul>
  )
  return (
    <Card title="Addresses" aside={legend}>
      <div class="padded stack">
        {blocks.length > 1 && (
          <Few items={blocks} most={Math.max(8, blocks.indexOf(block) + 1)} class="blocks">
            {one => <Block block={one} isShown={one === block} held={pool.services === undefined ? undefined : held} />}
          </Few>
        )}
        <h3>{rangeText(block)}</h3>
        <Cells key={rangeText(block)} block={block} chosen={chosen} stateOf={stateOf} words={words} />
        <div aria-live="polite">
          {chosen ? (
            <About address={formatAddress(chosen)} model={model} />
          ) : (
            <p class="quiet">Choose an address to see who has it.</p>
          )}
        </div>
      </div>
    </Card>
  )
}

interface BlockProps {
  readonly block: Range
  readonly isShown: boolean
  /** Undefined if not all Services are known. */
  readonly held: readonly Address[] | undefined
}

function Block({ block, isShown, held }: BlockProps) {
  const used = held?.filter(address => rangeContains(block, address)).length
  const size = Number(rangeSize(block))
  const show = () => changeQuery({ address: formatAddress({ family: block.family, value: block.first }) })
  return (
    <button type="button" aria-pressed={isShown} onClick={show}>
      <span class="usage">
        <span class="row">
          <b>{rangeText(block)}</b>
          {used !== undefined && <small>{`${used} of ${size} in use`}</small>}
        </span>
        {used !== undefined && <Meter percent={(100 * used) / size} />}
      </span>
    </button>
  )
}

interface CellsProps {
  readonly block: Range
  readonly chosen: Address | undefined
  readonly stateOf: (address: Address) => Use
  readonly words: Readonly<Record<Use, string>>
}

/** The Tab key stops at one of the cells, and the arrow keys lead to the others. */
function Cells({ block, chosen, stateOf, words }: CellsProps) {
  const [focused, setFocused] = useState(0)
  const onKeyDown = (event: KeyboardEvent) => {
    const { previousElementSibling: before, nextElementSibling: after } = event.target as Element
    const next = { ArrowLeft: before, ArrowRight: after }[event.key]
    if (next instanceof HTMLElement) next.focus()
  }
  return (
    <div class="cells" role="toolbar" aria-label={rangeText(block)} onKeyDown={onKeyDown}>
      {addressesIn(block).map((address, index) => {
        const [text, use] = [formatAddress(address), stateOf(address)]
        return (
          <button
            key={text}
            type="button"
            class={`cell ${use}`}
            aria-label={`${text}: ${words[use]}`}
            aria-pressed={address.value === chosen?.value}
            tabIndex={index === focused ? 0 : -1}
            onFocus={() => setFocused(index)}
            onClick={() => changeQuery({ address: text })}
          >
            {text.split(/[.:]/).at(-1) || '0'}
          </button>
        )
      })}
    </div>
  )
}

function About({ address, model }: { readonly address: string; readonly model: Model }) {
  const answer = useAddress(address, model)
  const holders = model.services.filter(({ addresses }) => addresses.includes(address)).map(({ id }) => id)
  const quarantine = model.quarantined.find(({ id }) => id === address)
  if (holders.length > 0)
    return (
      <div class="row">
        <b class="address">{address}</b> belongs to <Links view="services" names={holders} />
      </div>
    )
  if (quarantine)
    return <p>{`${address} is in quarantine until ${clock(quarantine.until)}. ${quarantine.by} has released it.`}</p>
  return (
    <p>
      <b class="address">{address}</b> {answer?.summary ?? '…'}
    </p>
  )
}
