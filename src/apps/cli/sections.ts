import { slug } from 'github-slugger'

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
    return { heading, anchor: slug(heading), text: page.slice(start, next?.start).trimEnd() }
  })
}
