/**
 * The most characters of a user's text that a message quotes. An annotation may have 256 KiB, and messages are copied
 * into conditions, events, logs and the page. Every name of a Kubernetes object fits.
 */
export const MAX_QUOTED = 256

/** The text, or its start and `…`. */
export function excerpt(text: string): string {
  if (text.length <= MAX_QUOTED) return text
  const start = text.slice(0, MAX_QUOTED).replace(/[\ud800-\udbff]$/, '') // half of a surrogate pair is not valid UTF-8
  return `${start}…`
}
