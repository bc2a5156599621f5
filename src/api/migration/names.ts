/** Converts names of the old configuration into valid object names. */

const VALID = /^[a-z][-a-z0-9]{0,61}[a-z0-9]$/

/**
 * Lower case, from the first letter on, shortened, with `-` for invalid characters. A name of digits stays. Undefined
 * if no valid character is left.
 */
export function objectName(name: string): string | undefined {
  if (VALID.test(name)) return name
  const plain = name.normalize('NFKD').replace(/\p{M}/gu, '').slice(0, 63).toLowerCase()
  const labels = plain.slice(Math.max(plain.search(/[a-z]/), 0)).split('.')
  const possible = labels.map(label => label.replace(/[^a-z0-9]/g, '-').replace(/^-+|-+$/g, ''))
  return possible.filter(label => label !== '').join('.') || undefined
}
