/** The site has the README and every file that links lead to from there, so it needs no URL of the repository. */
import { readFileSync } from 'node:fs'
import { extname } from 'node:path'
import { LINK, linkedFiles } from './links.ts'
import { type Release, rewritten } from './release.ts'

/** The pages import Vue, so they must be below the folder that has it installed. */
export const PAGES_FOLDER = 'tools/site/build'

const isMarkdown = (file: string) => file.endsWith('.md')
const isImage = (file: string) => /\.(png|svg)$/.test(file)

export function filesOfSite(): Set<string> {
  const files = new Set(['README.md'])
  // The loop also visits the files that it adds.
  for (const file of files) {
    if (!isMarkdown(file)) continue
    for (const linked of linkedFiles(file)) files.add(linked)
  }
  return files
}

/** Takes a path from the repository's root, or a relative one. */
export function pathOnSite(file: string): string {
  const visible = file.replace(/(?<=^|\/)\.(?=\w)/g, '') // VitePress skips hidden files and folders
  if (isImage(file)) return visible
  return isMarkdown(file) ? visible.replace(/README\.md$/, 'index.md') : `${visible}.md`
}

/** VitePress takes a link for good if its file exists, also if it has made no page of that file. */
export function requireAllPages(built: readonly string[]): void {
  const missing = [...filesOfSite()].filter(file => !isImage(file) && !built.includes(pathOnSite(file)))
  if (missing.length > 0) throw new Error(`the site has dead links, because it has no page for ${missing.join(', ')}`)
}

export function contentOnSite(file: string, release: Release | undefined): string | Buffer {
  if (isImage(file)) return readFileSync(file)
  const text = readFileSync(file, 'utf8')
  if (!isMarkdown(file)) return [`# ${file}`, `~~~~${extname(file).slice(1)}`, text.trimEnd(), '~~~~'].join('\n')
  return (release ? rewritten(file, text, release) : text)
    .replace(/^<!--.*?-->/gms, '')
    .replace(LINK, (link, target, anchor) => (target ? `](${pathOnSite(target)}${anchor})` : link))
}
