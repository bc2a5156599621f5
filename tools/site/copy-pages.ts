/** Writes the pages from which VitePress builds the site. */
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { contentOnSite, filesOfSite, PAGES_FOLDER, pathOnSite } from './pages.ts'
import { releaseIn } from './release.ts'

rmSync(PAGES_FOLDER, { recursive: true, force: true })
try {
  const release = releaseIn(process.env)
  for (const file of filesOfSite()) {
    const copy = join(PAGES_FOLDER, pathOnSite(file))
    mkdirSync(dirname(copy), { recursive: true })
    writeFileSync(copy, contentOnSite(file, release))
  }
} catch (error) {
  console.error(`metallb: ${(error as Error).message}`)
  process.exitCode = 1
}
