/** What a build calls itself, in the first log line and in the metric `metallb_build_info`. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join, resolve } from 'node:path'

export interface BuildInfo {
  readonly version: string
  readonly commit: string
  readonly branch: string
}

/**
 * The version of package.json and what is checked out; `METALLB_BUILD_VERSION`, `_COMMIT` and `_BRANCH` come first. The
 * files of `.git` are read directly, since the image that builds has no git.
 */
export function buildInfo(root: string, env: NodeJS.ProcessEnv = process.env): BuildInfo {
  const { version } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
  const { commit = 'dev', branch = 'dev' } = checkedOut(join(root, '.git'))
  return {
    version: env.METALLB_BUILD_VERSION || version,
    commit: env.METALLB_BUILD_COMMIT || commit,
    branch: env.METALLB_BUILD_BRANCH || branch,
  }
}

/** No branch where a commit or tag is checked out; nothing where this is no clone. */
function checkedOut(git: string): Partial<BuildInfo> {
  // In a work tree, .git is a file that names the folder with HEAD. The branches are in that of the clone.
  const isFile = existsSync(git) && statSync(git).isFile()
  const [, own = git] = (isFile && readText(git)?.match(/^gitdir: (.+)$/)) || []
  const head = readText(join(own, 'HEAD'))
  const read = (name: string) => readText(resolve(own, readText(join(own, 'commondir')) ?? '', name))
  const [, ref] = head?.match(/^ref: (.+)$/) ?? []
  if (ref === undefined) return { commit: head }
  const packed = read('packed-refs')
    ?.split('\n')
    .find(line => line.endsWith(` ${ref}`))
  return { commit: read(ref) ?? packed?.split(' ')[0], branch: ref.replace('refs/heads/', '') }
}

/** Undefined if there is no such file. */
function readText(path: string): string | undefined {
  return existsSync(path) ? readFileSync(path, 'utf8').trim() : undefined
}
