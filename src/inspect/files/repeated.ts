/** Objects that several files have, such as a Namespace in the manifest of each application. */
import { isOurs } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { isRead } from './misread.ts'
import type { FileObject } from './objects.ts'

type Written = Pick<FileObject, 'object'> & Partial<FileObject>

/**
 * Leaves out exact copies. As in `kubectl apply`, a later object of Kubernetes itself replaces a different earlier one,
 * and gets a remark if commands read its kind. Different objects of the configuration all stay, because one name for
 * two of them is an error.
 */
export function withoutRepeats<T extends Written>(written: readonly T[]): T[] {
  const kept: T[] = []
  const indexes = new Map<string, number>()
  for (const item of written) {
    const key = keyOf(item.object)
    const earlier = kept[indexes.get(key) ?? -1]
    if (earlier === undefined) indexes.set(key, kept.push(item) - 1)
    else if (JSON.stringify(earlier.object) === JSON.stringify(item.object)) continue
    else if (isConfiguration(item.object)) kept.push(item)
    else if (!isRead(item.object)) kept[indexes.get(key)!] = item
    else kept[indexes.get(key)!] = { ...item, ignored: [...(item.ignored ?? []), replaces(earlier)] }
  }
  return kept
}

function isConfiguration(object: KubeObject): boolean {
  return isOurs(object) || object.kind === 'Secret' || object.kind === 'ConfigMap'
}

/** Kinds of different API groups may have the same name. */
function keyOf({ apiVersion, kind, metadata: { namespace = 'default', name } }: KubeObject): string {
  return `${String(apiVersion).split('/').at(-2)} ${kind} ${namespace}/${name}`
}

function replaces({ place }: Written) {
  const { file, line } = place?.('metadata.name') ?? {}
  return { path: 'metadata.name', message: `replaces a different object with this name at ${file}:${line}` }
}
