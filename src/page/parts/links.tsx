/** Names that lead to the view of what they name. */
import { linkTo, type View } from '../route.ts'
import { Few } from './layout.tsx'

export function Link({ view, name }: { readonly view: View; readonly name: string }) {
  return (
    <a class="name" href={linkTo(view, name)}>
      {name}
    </a>
  )
}

interface LinksProps {
  readonly view: View
  readonly names: readonly string[]
  readonly most?: number
}

export function Links({ view, names, most = 3 }: LinksProps) {
  return (
    <Few items={names} most={most} class="inline">
      {name => <Link view={view} name={name} />}
    </Few>
  )
}

export function Addresses({ addresses }: { readonly addresses: readonly string[] }) {
  return (
    <Few items={addresses} most={3} class="lines">
      {text => <span class="address">{text}</span>}
    </Few>
  )
}
