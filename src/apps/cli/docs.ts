/** `metallbctl docs`: prints the manual, to which other commands' messages point. */
import { BundledFiles } from '../../adapters/install/index.ts'
import { print, table } from '../../adapters/system/terminal.ts'
import { pageName } from '../../core/text/manual.ts'
import { nearest } from '../../core/text/nearest.ts'
import { type Command, EXIT, UsageError } from './command.ts'
import { runCommand } from './run-command.ts'
import { sectionsOf } from './sections.ts'

export const DOCS: Command<Record<never, never>> = {
  name: 'docs',
  forms: ['[PAGE [SECTION]]'],
  examples: ['first-steps', 'upgrading remove-metallb'],
  flags: {},
  async run({ positionals: [name, anchor, ...more] }) {
    if (more.length > 0) throw new UsageError('give one page, and at most one of its sections')
    const files = new BundledFiles()
    const pages = new Map(files.manualPages().map(path => [pageName(path), files.read(path)]))
    print(name === undefined ? contentsOf(pages) : textOf(pages, name, anchor))
    return EXIT.ok
  },
}

export const docsCommand = (args: readonly string[]) => runCommand(DOCS, args)

function contentsOf(pages: ReadonlyMap<string, string>): string {
  const rows = [...pages].map(([name, page]) => [name, sectionsOf(page)[0]!.heading])
  return `${table([['PAGE', 'TITLE'], ...rows])}\n`
}

function textOf(pages: ReadonlyMap<string, string>, name: string, anchor: string | undefined): string {
  const page = pages.get(name)
  if (page === undefined)
    throw new UsageError(`there is no page ${name}: ${nearest(name, [...pages.keys()]) ?? 'without one, it lists all'}`)
  if (anchor === undefined) return page
  const sections = sectionsOf(page)
  const section = sections.find(one => one.anchor === anchor)
  if (section === undefined)
    throw new UsageError(`${name} has no section ${anchor}, only ${sections.map(one => one.anchor).join(', ')}`)
  return `${section.text}\n`
}
