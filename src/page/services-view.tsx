import { useState } from 'preact/hooks'
import type { ServiceRow } from '../inspect/console/index.ts'
import { LongTable } from './long-table.tsx'
import { count } from './text.ts'

const COLUMNS = ['Service', 'Addresses', 'Pool', 'Announced by', 'Problem']

interface Props {
  readonly services: readonly ServiceRow[]
  /** What to look for at first; `broken` for those with a problem. */
  readonly filter: string
}

export function ServicesView({ services, filter }: Props) {
  const [words, setWords] = useState(filter === 'broken' ? '' : filter)
  const [isBroken, setBroken] = useState(filter === 'broken')
  const found = services.filter(service => (!isBroken || service.problem !== undefined) && matches(service, words))
  return (
    <section aria-labelledby="services">
      <h2 id="services">Services</h2>
      <form class="filter" onSubmit={event => event.preventDefault()}>
        <label>
          Find{' '}
          <input
            type="search"
            value={words}
            placeholder="name, address, pool or node"
            onInput={({ currentTarget }) => setWords(currentTarget.value)}
          />
        </label>
        <label>
          <input
            type="checkbox"
            checked={isBroken}
            onChange={({ currentTarget }) => setBroken(currentTarget.checked)}
          />{' '}
          only with a problem
        </label>
        <output>
          {found.length === services.length ? count(found.length, 'Service') : `${found.length} of ${services.length}`}
        </output>
      </form>
      <LongTable
        label="Services"
        columns={COLUMNS}
        rows={found}
        cells={({ id, addresses, pool, layer2, bgp, problem }) => [
          <a href={`#services/${id}`}>{id}</a>,
          addresses.join(', '),
          pool ?? '',
          [...layer2, ...(bgp.length > 0 ? [`${count(bgp.length, 'node')} by BGP`] : [])].join(', '),
          <span class="bad" title={problem}>
            {problem}
          </span>,
        ]}
      />
    </section>
  )
}

function matches(service: ServiceRow, words: string): boolean {
  const texts = [service.id, service.pool ?? '', ...service.addresses, ...service.layer2, ...service.bgp]
  const sought = words.toLowerCase().split(/\s+/).filter(Boolean)
  return sought.every(word => texts.some(text => text.toLowerCase().includes(word)))
}
