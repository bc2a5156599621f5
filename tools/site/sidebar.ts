/** The sidebar has the headings and lists of the manual's index, docs/README.md. */
import { join } from 'node:path'
import { pathOnSite } from './pages.ts'

type Item = { text: string; link: string } | { text: string; collapsed: boolean; items: Item[] }

export function sidebarOf(index: string, level = 2): Item[] {
  const [list = '', ...sections] = index.split(`\n${'#'.repeat(level)} `)
  const pages = [...list.matchAll(/^- \[(.*?)\]\((.*?)\)/gm)].map(([, title, file]) => ({
    text: title!.replaceAll('`', ''),
    link: pathOnSite(join('/docs', file!)),
  }))
  const groups = sections.map(section => ({
    text: section.split('\n', 1)[0]!,
    collapsed: level > 2,
    items: sidebarOf(section, level + 1),
  }))
  return [...pages, ...groups]
}
