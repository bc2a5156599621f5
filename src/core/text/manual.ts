/** How a message points to the manual. Somebody who has only a release has no folder docs, but has metallbctl. */

/** `docs/guide/pools.md` is `pools`, and `docs/reference/bgp.md` is `reference/bgp`. */
export function pageName(path: string): string {
  return path.replace(/^docs\/(guide\/)?|\.md$/g, '')
}

/** The command that prints a page such as `docs/guide/pools.md`, or the section that follows a `#`. */
export function manualCommand(link: `docs/${string}`): string {
  const [path = '', ...anchor] = link.split('#')
  return ['metallbctl docs', pageName(path), ...anchor].join(' ')
}

/** The same command inside a sentence. */
export function seeDocs(link: `docs/${string}`): string {
  return `see '${manualCommand(link)}'`
}

/** By GitHub's rule. */
export function anchorOf(heading: string): string {
  return heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-')
}

export interface Section {
  readonly heading: string
  readonly anchor: string
  /** With its heading and its subsections. */
  readonly text: string
}

/** The sections of a page in Markdown. The first one is the whole page. */
export function sectionsOf(page: string): Section[] {
  // The first alternative skips blocks of code, in which a comment looks like a heading.
  const headings = [...page.matchAll(/^```[\s\S]*?^```|^(#+) (.*)/gm)].flatMap(({ 1: marks, 2: heading, index }) =>
    marks === undefined ? [] : [{ level: marks.length, heading: heading!, start: index }],
  )
  return headings.map(({ level, heading, start }) => {
    const next = headings.find(other => other.start > start && other.level <= level)
    return { heading, anchor: anchorOf(heading), text: page.slice(start, next?.start).trimEnd() }
  })
}
