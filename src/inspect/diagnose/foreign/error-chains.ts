/** The whole chain as one clause. */
export function quoted(text: string): string {
  return text.replaceAll(': ', ', ')
}

/** Upstream's errors name the object first and the cause last. Between them is where in the code it happened. */
export function endsOf(chain: string): string {
  // The resource says enough about a right that is denied.
  const [first, ...rest] = chain.replace(/ in API group ".*/, '').split(': ')
  // The API server puts these words before all that a webhook has said.
  const [, denial] = chain.split('denied the request: ')
  if (denial !== undefined) return `${first}, ${quoted(denial)}`
  const [, policy] = /(ValidatingAdmissionPolicy '.*?') with binding/.exec(chain) ?? []
  if (policy !== undefined) return `${first}, ${policy} denies it (${lastLinkOf(chain)})`
  const [, webhook] = /failed calling webhook "(.*?)"/.exec(chain) ?? []
  if (webhook !== undefined) return `${first}, as the webhook ${webhook} fails (${lastLinkOf(chain)})`
  return rest.length === 0 ? first! : `${first}, ${lastLinkOf(rest.join(': '))}`
}

/** The last link of a chain. If that is only a value, also the one before it. */
export function lastLinkOf(chain: string): string {
  const links = chain.split(': ').filter(link => link.trim() !== '')
  if (links.length === 0) return ''
  return links.slice(links.at(-1)!.includes(' ') ? -1 : -2).join(' ')
}

/** As many parts of a long list of reasons as have room in a headline, and at least the first. */
export function startOf(chain: string, room: number): string {
  const [first = '', ...rest] = quoted(chain).split(/(?=, )/)
  const count = rest.findIndex((_, index) => first.length + rest.slice(0, index + 1).join('').length > room)
  return first + rest.slice(0, count < 0 ? undefined : count).join('')
}
