/** Compares names with the numbers in them in their order: node2 before node10. */
export function byNumber(a: string, b: string): number {
  const [x, y] = [a, b].map(text => text.replace(/\d+/g, digits => digits.padStart(12, '0')))
  return x! < y! ? -1 : x! > y! ? 1 : 0
}
