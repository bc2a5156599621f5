/** The links between the files of the repository. They work on GitHub, and the site follows GitHub's rules. */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { sectionsOf } from '../../src/apps/cli/sections.ts'

/** The groups are the relative path and the anchor. Either may be empty. */
export const LINK = /\]\((?!https?:)([^)#]*)(#[^)]*|)\)/g

/** The files to which a page links. Throws if one of them, or the heading in it, does not exist. */
export function linkedFiles(page: string): string[] {
  return [...readFileSync(page, 'utf8').matchAll(LINK)].map(([, target, anchor]) => {
    const file = target ? join(dirname(page), target) : page
    if (!existsSync(file)) throw new Error(`${page} has a dead link: ${file} does not exist`)
    if (anchor && !anchorsOf(file).includes(anchor))
      throw new Error(`${page} has a dead link: ${file} has no heading ${anchor}`)
    return file
  })
}

export function anchorsOf(page: string): string[] {
  return sectionsOf(readFileSync(page, 'utf8')).map(({ anchor }) => `#${anchor}`)
}
