/** The first Linux whose nftables can reject a packet before routing. Keeping connections and ping need that. */
export const MIN_LINUX = { major: 5, minor: 9, text: 'Linux 5.9' } as const

/** `release` is what `uname -r` prints, and a Node has as `kernelVersion`. False if it cannot be read. */
export function isBeforeMinLinux(release: string): boolean {
  const [, major, minor] = (/^(\d+)\.(\d+)/.exec(release) ?? []).map(Number)
  if (major === undefined || minor === undefined) return false
  return major < MIN_LINUX.major || (major === MIN_LINUX.major && minor < MIN_LINUX.minor)
}
