/** Variables of envsubst, Flux, Make and Kubernetes, and the `<…>` of manuals. */
const PLACEHOLDER = /\$\{[^{}]{1,100}\}|\$\(\w{1,100}\)|\$[A-Z_]{2}\w{0,100}|<[A-Za-z][\w -]{0,100}>/

/** What to do about a variable that was not replaced by its value. Undefined if the text has none. */
export function placeholderAdvice(text: string): string | undefined {
  const [found] = PLACEHOLDER.exec(text) ?? []
  if (found === undefined) return undefined
  if (found.startsWith('<')) return `${found} is a placeholder: write your own value in its place`
  return `${found} is a variable: substitute it first, for instance with envsubst`
}
