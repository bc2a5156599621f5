/** Refuses objects that the API server would refuse, for commands that do not check the whole configuration. */
import { checkSchema, isOurs, type SchemaFinding } from '../../api/index.ts'
import { type Finding, formatProblem } from '../../core/config/index.ts'
import { unknownAnnotations } from '../../core/kubernetes/annotation-names.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { UnreadableFile } from '../../ports/index.ts'
import { concernsEncrypted, encryptedPaths, withPlaceholderKeys } from './encrypted.ts'
import type { FileObject } from './objects.ts'
import { isLoadBalancerService, serviceRefusals } from './refused-services.ts'
import { withoutRepeats } from './repeated.ts'

/**
 * The objects, and a line for each field or annotation that has no effect, or makes a Service invalid.
 * @throws UnreadableFile for a field that it would refuse, a kind or version that does not exist, or an
 * encrypted setting
 */
export function usable(given: readonly FileObject[]): { objects: KubeObject[]; dropped: string[] } {
  const written = withoutRepeats(given).map(withPlaceholderKeys)
  const encrypted = written.flatMap(encryptedLines)
  if (encrypted.length > 0) throw new UnreadableFile(encrypted.join('\n'))
  const findings = written.flatMap(one => schemaFindings(one).map(finding => ({ one, finding })))
  const dropped = [
    ...findings.filter(({ finding }) => finding.unknown).map(({ one, finding }) => lineFor(one, finding)),
    ...written.flatMap(one => ignoredIn(one).map(finding => lineFor(one, finding))),
  ]
  const unknown = findings.filter(({ finding: { path } }) => path === 'kind' || path === 'apiVersion')
  const misread = [...written.flatMap(misreadLines), ...unknown.map(({ one, finding }) => lineFor(one, finding))]
  if (misread.length > 0) throw new UnreadableFile(misread.join('\n'))
  const refused = written.flatMap(one => serviceRefusals(one.object).map(finding => lineFor(one, finding)))
  return { objects: written.map(({ object }) => object), dropped: [...dropped, ...refused] }
}

/** `$patch: delete` is an instruction for `plan --with`, not a field. */
function schemaFindings({ object, encrypted }: FileObject): SchemaFinding[] {
  if (!isOurs(object)) return []
  return checkSchema(object).filter(({ path }) => path !== '$patch' && !concernsEncrypted(path, encrypted))
}

/** Nothing can be calculated without the settings of the configuration and of the Services. */
function encryptedLines(written: FileObject): string[] {
  const { object, encrypted } = written
  if (encrypted === undefined || !(isOurs(object) || isLoadBalancerService(object))) return []
  const hint = 'decrypt the file first, as with sops --decrypt'
  return encryptedPaths(object)
    .filter(path => path.startsWith('spec.') || path.startsWith('metadata.annotations[metallb.'))
    .map(path => lineFor(written, { path, message: 'the value is encrypted', hint }))
}

/** The annotations of a Service are among its reasons. */
function ignoredIn({ object: { kind = '', metadata }, ignored }: FileObject): Finding[] {
  return [...ignored, ...(kind === 'Service' ? [] : unknownAnnotations(kind, metadata))]
}

/** A line for each misread field. */
export function misreadLines(written: FileObject): string[] {
  return written.misread.map(finding => lineFor(written, finding))
}

function lineFor({ object: { kind = '', metadata }, place }: FileObject, finding: Finding): string {
  const { file, line, column } = place(finding.path)
  const hint = finding.hint === undefined ? '' : `: ${finding.hint}`
  return `${file}:${line}:${column}: ${formatProblem({ severity: 'error', kind, ...metadata, ...finding })}${hint}`
}
