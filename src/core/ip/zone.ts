/** A link-local address names its link as a zone, `fe80::1%eth1` (RFC 4007 section 11). */

export function splitZone(text: string): { address: string; zone?: string } {
  const at = text.indexOf('%')
  return at < 0 ? { address: text } : { address: text.slice(0, at), zone: text.slice(at + 1) }
}

export function withZone(address: string, zone: string | undefined): string {
  return zone ? `${address}%${zone}` : address
}
