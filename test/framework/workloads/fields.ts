/** Fields as an object, or as YAML without the braces: `autoAssign: false, avoidBuggyIPs: true`. */
export type Fields = string | object

/** Joins the fields to a mapping on one line. */
export function mapping(...parts: Fields[]): string {
  const texts = parts.map(part => (typeof part === 'string' ? part : JSON.stringify(part).slice(1, -1)))
  return `{ ${texts.filter(Boolean).join(', ')} }`
}
