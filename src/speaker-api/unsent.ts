/** The routes that a peer does not get: as fields, and as sentences. Bundles of 0.1.0 have only the sentences. */
import type { SessionView } from './state.ts'

type UnsentFields = Pick<SessionView, 'notSent' | 'unsent'>
export type UnsentRoute = NonNullable<SessionView['unsent']>[number]

/** `whyNot` returns undefined for a prefix that is sent. */
export function unsentFields(
  prefixes: readonly string[],
  whyNot: (prefix: string) => UnsentRoute['reason'] | string | undefined,
): UnsentFields {
  const unsent = prefixes.flatMap(prefix => {
    const why = whyNot(prefix)
    return why === undefined ? [] : { prefix, reason: typeof why === 'string' ? { message: why } : why }
  })
  const notSent = unsent.map(({ prefix, reason }) => `${prefix}: ${reason.message}`)
  return unsent.length === 0 ? { notSent } : { notSent, unsent }
}

export function unsentRoutes({ notSent, unsent }: UnsentFields): readonly UnsentRoute[] {
  if (unsent !== undefined) return unsent
  return notSent.map(sentence => {
    const [prefix = '', ...rest] = sentence.split(': ')
    return { prefix, reason: { message: rest.join(': ') } }
  })
}
