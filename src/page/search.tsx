/** One field that finds an address, Service, pool, node or router. The key `/` leads to it. */
import { Search as Glass, type LucideIcon } from 'lucide-preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { formatAddress, parseAddress } from '../core/ip/index.ts'
import { shortList } from '../core/text/words.ts'
import type { Model } from '../inspect/console/index.ts'
import { find } from './find.ts'
import { useAddress } from './live.tsx'
import { ICONS } from './parts/problems.tsx'
import { linkTo } from './route.ts'
import { count } from './text.ts'

const MAX_SHOWN = 8

interface Choice {
  readonly Icon: LucideIcon
  readonly title: string
  readonly detail: string
  readonly href: string
}

export function Search({ model }: { readonly model: Model }) {
  const [typed, setTyped] = useState('')
  const [isFocused, setFocused] = useState(false)
  const [wanted, setWanted] = useState(0)
  const field = useShortcut()
  const choices = useChoices(model, typed.trim())
  const active = Math.min(wanted, choices.length - 1)
  const isOpen = isFocused && typed.trim() !== ''
  const type = (text: string) => {
    setTyped(text)
    setWanted(0)
  }
  const onKeyDown = (event: KeyboardEvent) => {
    const chosen = choices[active]
    if (event.key === 'Escape') type('')
    if (chosen === undefined) return
    if (event.key === 'Enter') {
      location.hash = chosen.href
      type('')
    } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault()
      setWanted((active + choices.length + (event.key === 'ArrowDown' ? 1 : -1)) % choices.length)
    }
  }
  const hasList = isOpen && choices.length > 0
  return (
    <search class="search">
      <label class="field">
        <Glass />
        <input
          ref={field}
          role="combobox"
          aria-label="Search"
          aria-expanded={hasList}
          aria-controls={hasList ? 'results' : undefined}
          aria-activedescendant={hasList ? `result-${active}` : undefined}
          placeholder="Address, Service, pool, node or router"
          autocomplete="off"
          spellcheck={false}
          value={typed}
          onInput={({ currentTarget }) => type(currentTarget.value)}
          onKeyDown={onKeyDown}
          onFocus={() => setFocused(true)}
          onBlur={() => setFocused(false)}
        />
        <kbd>/</kbd>
      </label>
      {isOpen && <Results choices={choices} active={active} onChoose={() => type('')} />}
    </search>
  )
}

function useShortcut() {
  const field = useRef<HTMLInputElement>(null)
  useEffect(() => {
    const focus = (event: KeyboardEvent) => {
      if (event.key !== '/' || (event.target as Element).matches('input, textarea, select')) return
      event.preventDefault()
      field.current?.focus()
    }
    addEventListener('keydown', focus)
    return () => removeEventListener('keydown', focus)
  }, [])
  return field
}

function useChoices(model: Model, typed: string): Choice[] {
  const parsed = parseAddress(typed)
  const address = parsed && formatAddress(parsed) // IPv6 has many spellings
  const about = useAddress(address, model)
  const text = address ?? typed
  const found = find(model, text)
  const choices = found.slice(0, MAX_SHOWN).map(({ kind, name, title, addresses }) => ({
    Icon: ICONS[kind],
    title: name,
    detail: [title, shortList(addresses)].filter(Boolean).join(' · '),
    href: linkTo(kind, name),
  }))
  if (address !== undefined && !found[0]?.addresses.includes(address))
    choices.unshift({
      Icon: ICONS.pools,
      title: address,
      detail: about === undefined ? '…' : about.summary,
      href: about?.pool === undefined ? linkTo('pools') : linkTo('pools', about.pool, { address }),
    })
  const services = found.filter(({ kind }) => kind === 'services').length
  if (found.length > MAX_SHOWN && services > 0)
    choices.push({
      Icon: Glass,
      title: 'Filter the list of Services',
      detail: `${count(services, 'Service')} with this name or address`,
      href: linkTo('services', '', { q: text }),
    })
  return choices
}

interface ResultsProps {
  readonly choices: readonly Choice[]
  readonly active: number
  readonly onChoose: () => void
}

function Results({ choices, active, onChoose }: ResultsProps) {
  if (choices.length === 0)
    return (
      <div class="card results" role="status">
        <p>Nothing has this name or address.</p>
      </div>
    )
  // The field keeps the focus: losing it would close the list before the click arrives.
  return (
    <div
      class="card results"
      id="results"
      role="listbox"
      aria-label="Results"
      onMouseDown={event => event.preventDefault()}
    >
      {choices.map(({ Icon, title, detail, href }, index) => (
        <a
          key={href}
          id={`result-${index}`}
          role="option"
          tabIndex={-1}
          aria-selected={index === active}
          href={href}
          onClick={onChoose}
        >
          <Icon />
          <span class="name">
            {title}
            <small>{detail}</small>
          </span>
        </a>
      ))}
    </div>
  )
}
