/** Downloads from this machine's apt sources. With its own state, apt needs no root and knows other architectures. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { runProgram } from './program.ts'

type Download = (...packages: string[]) => Promise<void>

/** What `apt-get update` says of a source that is unreachable, gone or not signed. */
const FAILED_SOURCE = /(?<=^[EW]: )(?:Failed to fetch|The repository|Repository) .*/gm

/** Fetches the package lists. Returns a function that downloads packages into the folder. */
export async function openApt(architecture: string, folder: string): Promise<Download> {
  const [state, cache] = [resolve(folder, 'state'), resolve(folder, 'cache')]
  for (const path of [`${state}/lists/partial`, `${cache}/archives/partial`]) mkdirSync(path, { recursive: true })
  writeFileSync(join(state, 'status'), '')
  const options = [
    `APT::Architecture=${architecture}`,
    `APT::Architectures::=${architecture}`,
    `Dir::State=${state}`,
    `Dir::State::status=${state}/status`,
    `Dir::Cache=${cache}`,
    'APT::Sandbox::User=',
  ].map(option => `--option=${option}`)
  const apt = ['apt-get', '-qq', ...options]
  // One dead source fails the update, although the others may have all packages.
  const { stderr } = await runProgram([...apt, 'update'], { folder, mayFail: true })
  const failedSources = stderr.match(FAILED_SOURCE) ?? []
  return async (...packages) => {
    // For a bare name, apt 3 takes the package of another architecture if there is none of this one.
    const names = packages.map(name => `${name}:${architecture}`)
    await runProgram([...apt, 'download', ...names], { folder }).catch(error => {
      if (failedSources.length === 0) throw error
      // apt itself now says only that the package does not exist.
      throw new Error(`${error.message} after it could not read a source (${failedSources.join('; ')})`)
    })
  }
}

export async function aptHas(architecture: string): Promise<boolean> {
  const folder = mkdtempSync(join(tmpdir(), 'metallb-apt-'))
  try {
    const download = await openApt(architecture, folder)
    await download('base-files')
    return true
  } catch {
    return false
  } finally {
    rmSync(folder, { recursive: true })
  }
}
