/** How much commands read. The limits are far above real use, and keep a wrong file from using up time and memory. */
import { MAX_DEPTH } from '../../api/yaml/index.ts'

export const MIB = 2 ** 20

/** Of all files together. kubectl prints 50,000 Services in about 60 MiB of YAML or 120 MiB of JSON. */
export const MAX_INPUT_BYTES = 160 * MIB

/** The API server accepts requests of up to 3 MiB. */
export const MAX_OBJECT_LENGTH = 4 * MIB

/** In one file. */
export const MAX_OBJECTS = 500_000

export function isTooDeep(value: unknown, levels = MAX_DEPTH): boolean {
  if (typeof value !== 'object' || value === null) return false
  return levels === 0 || Object.values(value).some(inner => isTooDeep(inner, levels - 1))
}
