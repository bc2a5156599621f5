/** What cannot be checked because files have encrypted values. */
import { groupBy } from '../../core/collections/group-by.ts'
import type { Problem } from '../../core/config/index.ts'
import { shortList } from '../../core/text/words.ts'
import { concernsEncrypted, encryptedPaths, type FileObject, isEncrypted, ownPaths } from '../files/index.ts'

/** Its passwords and keys have placeholders already. */
type Item = Pick<FileObject, 'object'> & Partial<FileObject>

export interface Encryption {
  readonly notes: readonly string[]
  /** A setting is encrypted, so the resulting configuration is not known. */
  readonly hidesSettings: boolean
  /** A name, label or selector may be encrypted, so it is not known whether a reference finds its object. */
  readonly hidesReferences: boolean
}

/** `used` are the objects that MetalLB reads, or might. */
export function encryptionOf(used: readonly Item[]): Encryption {
  const hidden = used.filter(item => item.object.kind !== 'Service' && hasHiddenValues(item))
  const notes = new Set(used.flatMap(noteAbout))
  if (hidden.length > 0) notes.add('with an encrypted setting, addresses and announcements of Services are not checked')
  return { notes: [...notes], hidesSettings: hidden.length > 0, hidesReferences: hidden.some(mayHideReference) }
}

/** Whether something other than a password or a key is encrypted. */
export function hasHiddenValues(item: Item): boolean {
  return hiddenIn(item).length > 0
}

function hiddenIn({ object, encrypted }: Item): string[] {
  return encrypted === undefined ? [] : ownPaths(encryptedPaths(object))
}

/** No other object is found through the `spec` of a pool or a peer. */
function mayHideReference(item: Item): boolean {
  const isPoolOrPeer = item.object.kind === 'IPAddressPool' || item.object.kind === 'BGPPeer'
  return hiddenIn(item).some(path => !isPoolOrPeer || !path.startsWith('spec.'))
}

function noteAbout({ object: { kind, metadata }, encrypted = [], place }: Item): string[] {
  const paths = ownPaths(encrypted)
  if (paths[0] === undefined || place === undefined) return []
  const { file, line } = place(paths[0])
  // SOPS encrypts every value unless it is told otherwise.
  if (isEncrypted(kind) || isEncrypted(metadata.name)) return [`${file} is encrypted as a whole, and was not checked`]
  const [is, was] = paths.length === 1 ? ['is', 'was'] : ['are', 'were']
  const result = kind === 'Service' ? 'so its address was' : `and ${was}`
  return [`${file}:${line}: ${shortList(paths)} of ${kind} ${metadata.name} ${is} encrypted, ${result} not checked`]
}

/** Leaves out the problems of encrypted values, and of the fields that contain them. */
export function withoutEncrypted<P extends Problem>(problems: readonly P[], items: readonly Item[]): P[] {
  const encrypted = items.filter(item => item.encrypted !== undefined)
  const byName = groupBy(encrypted, ({ object }) => `${object.kind}/${object.metadata.name}`)
  return problems.filter(
    ({ kind, name, path }) => !byName.get(`${kind}/${name}`)?.some(item => concernsEncrypted(path, item.encrypted)),
  )
}
