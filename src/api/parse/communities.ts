/** Merges all Community objects into one table of aliases. */

import { type Community, parseCommunity } from '../../core/config/index.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import { type CommunityResource, communityCrd } from '../community.ts'
import { type Reading, type Report, readObjects, reportOn, specSchema } from './objects.ts'

const READING: Reading = {
  kind: 'Community',
  noun: 'community',
  fields: { spec: specSchema(communityCrd) },
}

export function readCommunities(objects: readonly CommunityResource[], report: Report): CommunityResource[] {
  return readObjects(READING, objects, report)
}

/** By alias. Undefined if the alias exists but its value is invalid, which is reported here. */
export function parseCommunities(
  resources: readonly CommunityResource[],
  report: Report,
): Map<string, Community | undefined> {
  const aliases = new Map<string, Community | undefined>()
  for (const resource of resources) {
    const on = reportOn(READING.kind, resource, report)
    for (const [index, { name = '', value = '' }] of (resource.spec?.communities ?? []).entries()) {
      const path = `spec.communities[${index}]`
      const parsed = parseCommunity(value)
      if ('error' in parsed)
        on.error({ path: `${path}.value`, message: `parsing community "${excerpt(name)}": ${parsed.error}` })
      if (aliases.has(name))
        on.error({ path: `${path}.name`, message: `duplicate definition of community "${excerpt(name)}"` })
      else aliases.set(name, 'community' in parsed ? parsed.community : undefined)
    }
  }
  return aliases
}
