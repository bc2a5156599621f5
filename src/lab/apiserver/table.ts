/** Responses as tables (meta.k8s.io/v1 Table), which `kubectl get` prints. */
import { formatAge } from '../../core/text/age.ts'
import type { KubeJson } from './object.ts'

export interface Column {
  readonly name: string
  readonly type: string
  readonly format?: string
  readonly description?: string
  /** Columns above zero appear only with `-o wide`. */
  readonly priority?: number
  /** The value of the cell. kubectl prints undefined as `<none>`. */
  readonly cell: (object: KubeJson) => unknown
}

/** Which part of the object each row includes (query parameter includeObject). */
export type IncludeObject = 'None' | 'Metadata' | 'Object'

export const NAME: Column = { name: 'Name', type: 'string', format: 'name', cell: ({ metadata }) => metadata.name }
export const AGE: Column = { name: 'Age', type: 'string', cell: ({ metadata }) => age(metadata.creationTimestamp) }

/** Adds the name as first column unless the kind defines its place, and the age if the kind defines no columns. */
function allColumns(columns: readonly Column[]): readonly Column[] {
  if (columns.length === 0) return [NAME, AGE]
  return columns.some(({ name }) => name === 'Name') ? columns : [NAME, ...columns]
}

export function table(
  columns: readonly Column[],
  objects: readonly KubeJson[],
  metadata: Record<string, unknown>,
  include: IncludeObject = 'Metadata',
): Record<string, unknown> {
  const all = allColumns(columns)
  return {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata,
    columnDefinitions: all.map(({ name, type, format = '', description = '', priority = 0 }) => ({
      name,
      type,
      format,
      description,
      priority,
    })),
    rows: objects.map(object => ({
      cells: all.map(column => column.cell(object) ?? null),
      ...(include === 'None' ? {} : { object: include === 'Object' ? object : partial(object) }),
    })),
  }
}

export function partial({ metadata }: KubeJson): Record<string, unknown> {
  return { kind: 'PartialObjectMetadata', apiVersion: 'meta.k8s.io/v1', metadata }
}

export function age(since: unknown, now = Date.now()): string {
  return typeof since === 'string' ? formatAge(now - Date.parse(since)) : '<unknown>'
}
