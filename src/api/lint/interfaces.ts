/** Finds lists, patterns and variables where the name of one interface belongs. */
import type { Finding, Problem } from '../../core/config/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import { PREFIX_FROM_INTERFACE } from '../parse/link-prefix.ts'
import { type ObjectReport, reportOn } from '../parse/objects.ts'
import { DHCP_INTERFACE_ANNOTATION } from '../parse/pool-dhcp.ts'

/** Linux allows 15 characters, and no space or slash. */
const POSSIBLE = /^[^\s/]{0,15}$/
const LIST_OR_PATTERN = /[,;|*?^$<{[]/

export function checkInterface(name: string | undefined, path: string, report: ObjectReport): void {
  if (name !== undefined && (!POSSIBLE.test(name) || LIST_OR_PATTERN.test(name))) report.warning(notAName(name, path))
}

/**
 * Such a pool gives no address, so the webhook and `validate` refuse it. The parser refuses only impossible names: a
 * pool that 0.1.0 has stored must not make the whole configuration invalid.
 */
export function lintPoolInterfaces(pool: KubeObject): Problem[] {
  const problems: Problem[] = []
  const report = reportOn('IPAddressPool', pool, problem => void problems.push(problem))
  for (const key of [DHCP_INTERFACE_ANNOTATION, PREFIX_FROM_INTERFACE]) {
    const name = pool.metadata.annotations?.[key]
    if (typeof name === 'string' && POSSIBLE.test(name) && LIST_OR_PATTERN.test(name))
      report.error(notAName(name, `metadata.annotations[${key}]`))
  }
  return problems
}

function notAName(name: string, path: string): Finding {
  const hint = 'write one name, as `ip link` shows it: patterns are not supported'
  return { path, message: `"${excerpt(name)}" is not the name of an interface`, hint }
}
