/** The images are made of Debian's libraries. On other systems, the same build runs in a container of Debian. */
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { must, run } from '../../src/lab/index.ts'
import { buildInfo } from '../bundle/build-info.ts'
import { buildImage } from './dockerfile.ts'
import { revision } from './images.ts'
import type { Architecture } from './layers.ts'

const ENGINES = ['docker', 'podman'] as const
type Engine = (typeof ENGINES)[number]

/** Undefined if this machine builds without a container. Rejects if it cannot build at all. */
export async function findEngine(): Promise<Engine | undefined> {
  const isDebian = existsSync('/etc/os-release') && /^ID=debian$/m.test(readFileSync('/etc/os-release', 'utf8'))
  if (isDebian && (await succeeds('eu-strip', '--version'))) return undefined
  for (const engine of ENGINES) if (await succeeds(engine, 'info')) return engine
  throw new Error(
    isDebian
      ? 'building the images needs elfutils: sudo apt-get install elfutils'
      : "building the images needs Docker or Podman, but neither 'docker info' nor 'podman info' succeeds",
  )
}

async function succeeds(...argv: string[]): Promise<boolean> {
  return (await run(argv).catch(() => undefined))?.code === 0
}

/** Sources and images go through pipes. A volume would leave files of root, and fail with a remote engine. */
export async function writeImagesIn(engine: Engine, dir: string, architectures: readonly Architecture[]) {
  const { version, branch } = buildInfo('.')
  const { commit, seconds } = revision()
  const variables = [
    `--env=METALLB_BUILD_VERSION=${version}`,
    `--env=METALLB_BUILD_COMMIT=${commit}`,
    `--env=METALLB_BUILD_BRANCH=${branch}`,
    `--env=SOURCE_DATE_EPOCH=${seconds}`,
  ]
  const script = `
    mkdir /src; cd /src; tar -x --no-same-owner --warning=no-unknown-keyword
    {
      apt-get update -qq
      apt-get install -qq --no-install-recommends elfutils
      npm ci --ignore-scripts --no-audit --no-fund
      node tools/image/main.ts --arch ${architectures.join()} --out /images
    } >&2
    tar -c -C /images blobs oci-layout index.json # the index comes last: it marks a complete layout`
  const container = [engine, 'run', '--rm', '--interactive', ...variables, buildImage(), 'sh', '-ec', script]
  const pipeline = 'tar -cf - --exclude=node_modules src tools deploy *.json LICENSE | "$@" | tar -xf - -C "$OUT"'
  rmSync(dir, { recursive: true, force: true })
  mkdirSync(dir, { recursive: true })
  // Without COPYFILE_DISABLE, the tar of macOS adds files with metadata.
  const env = { OUT: dir, COPYFILE_DISABLE: '1' }
  await must(['bash', '-o', 'pipefail', '-c', pipeline, 'bash', ...container], { env, timeoutMs: 3_600_000 })
}
