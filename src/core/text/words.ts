/** Numbers and lists in sentences. */

/** `1 Service`, `2 Services`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count} ${count === 1 ? one : many}`
}

/** `never restarted`, `restarted once`, `restarted 2 times`. */
export function times(count: number, participle: string): string {
  return count === 0 ? `never ${participle}` : `${participle} ${count === 1 ? 'once' : `${count} times`}`
}

const MAX_SHOWN = 3

/** `a, b, c and 7 more`. */
export function shortList(texts: readonly string[], separator = ', ', max = MAX_SHOWN): string {
  const shown = texts.slice(0, max).join(separator)
  return texts.length > max ? `${shown} and ${texts.length - max} more` : shown
}

/** With a capital letter, unless it begins with a name such as `speaker-n1` or a command. */
export function sentence(text: string): string {
  return text.replace(/^(?!kube|metallb)[a-z](?=[a-z]*[ :,])/, first => first.toUpperCase())
}
