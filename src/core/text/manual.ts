/** How a message points to the manual. Somebody who has only a release has no folder docs, but has metallbctl. */

/** The only page outside the folder docs. */
export const CHANGELOG = 'CHANGELOG.md'

/** `docs/guide/pools.md` is `pools`, and `docs/reference/bgp.md` is `reference/bgp`. */
export function pageName(path: string): string {
  if (path === CHANGELOG) return 'changelog'
  return path.replace(/^docs\/(guide\/)?|\.md$/g, '')
}

/** The command that prints a page such as `docs/guide/pools.md`, or the section that follows a `#`. */
export function manualCommand(link: `${'docs/' | typeof CHANGELOG}${string}`): string {
  const [path = '', ...anchor] = link.split('#')
  return ['metallbctl docs', pageName(path), ...anchor].join(' ')
}

/** The same command inside a sentence. */
export function seeDocs(link: `docs/${string}`): string {
  return `see '${manualCommand(link)}'`
}
