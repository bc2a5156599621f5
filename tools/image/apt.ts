/** Downloads from this machine's apt sources. With its own state, apt needs no root and knows other architectures. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { runProgram } from './program.ts'

type Download = (...packages: string[]) => Promise<void>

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
  const apt = (...args: string[]) => runProgram(['apt-get', '-qq', ...options, ...args], { folder })
  // apt only warns of an unreachable source, and later says that the package does not exist.
  const [warning] = /Failed to fetch.*/.exec((await apt('update')).stderr) ?? []
  return async (...packages) => {
    // For a bare name, apt 3 takes the package of another architecture if there is none of this one.
    await apt('download', ...packages.map(name => `${name}:${architecture}`)).catch(error => {
      throw warning ? new Error(`${error.message} after a warning (${warning})`) : error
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
