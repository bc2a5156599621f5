export function urlOf(address: string): string {
  return `http://${address.includes(':') ? `[${address}]` : address}`
}
