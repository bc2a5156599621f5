/** The images take their C libraries from apt. Where it lacks them, the build runs in a container of Debian. */
import { spawnSync } from 'node:child_process'
import { existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import { parseEnv } from 'node:util'
import { run } from '../../src/lab/index.ts'
import { buildInfo } from '../bundle/build-info.ts'
import { aptHas } from './apt.ts'
import { buildImage } from './dockerfile.ts'
import { revision } from './images.ts'
import { type Architecture, OWN_ARCHITECTURE } from './layers.ts'

const ENGINES = ['docker', 'podman'] as const
type Engine = (typeof ENGINES)[number]

/** Undefined if this machine builds without a container. Rejects if it cannot build at all. */
export async function findEngine(
  architectures: readonly string[] = [],
  system = systemId(),
): Promise<Engine | undefined> {
  const obstacle = await whyNoLibraries(architectures, system)
  if (obstacle === undefined && (await succeeds('eu-strip', '--version'))) return undefined
  for (const engine of ENGINES) if (await succeeds(engine, 'info')) return engine
  throw new Error(
    obstacle === undefined
      ? 'the build needs elfutils: sudo apt-get install elfutils'
      : `${obstacle}, so the build needs Docker or Podman, but neither 'docker info' nor 'podman info' succeeds`,
  )
}

function systemId(): string | undefined {
  return existsSync('/etc/os-release') ? parseEnv(readFileSync('/etc/os-release', 'utf8')).ID : undefined
}

async function whyNoLibraries(architectures: readonly string[], system: string | undefined) {
  if (system === 'debian') return undefined
  if (system !== 'ubuntu') return 'this system is neither Debian nor Ubuntu'
  // Debian's mirrors have all architectures, but Ubuntu has separate ones for amd64 and arm64.
  for (const architecture of architectures)
    if (architecture !== OWN_ARCHITECTURE && !(await aptHas(architecture)))
      return `apt cannot download packages for ${architecture} here`
  return undefined
}

async function succeeds(...argv: string[]): Promise<boolean> {
  return (await run(argv).catch(() => undefined))?.code === 0
}

/** Sources and images go through pipes. A volume would leave files of root, and fail with a remote engine. */
export function writeImagesIn(engine: Engine, dir: string, architectures: readonly Architecture[]): void {
  const { version, branch } = buildInfo('.')
  const { commit, seconds } = revision()
  const variables = [
    `--env=METALLB_BUILD_VERSION=${version}`,
    `--env=METALLB_BUILD_COMMIT=${commit}`,
    `--env=METALLB_BUILD_BRANCH=${branch}`,
    `--env=SOURCE_DATE_EPOCH=${seconds}`,
  ]
  const script = `
    trap 'exit 130' INT TERM # process 1 ignores signals that it does not handle
    mkdir /src; cd /src; tar -x --no-same-owner --warning=no-unknown-keyword
    {
      echo 'installing elfutils (apt-get)'
      apt-get update -qq
      export DEBIAN_FRONTEND=noninteractive DEBCONF_NOWARNINGS=yes
      apt-get install -qq --no-install-recommends elfutils >/dev/null
      echo 'installing the build tools (npm)'
      npm ci --ignore-scripts --no-audit --no-fund --no-update-notifier --loglevel=error >/dev/null
      node tools/image/main.ts --arch ${architectures.join()} --out /images
    } >&2 &
    wait $! # a command in the foreground would delay the trap
    tar -c -C /images blobs oci-layout index.json # the index comes last: it marks a complete layout`
  const container = [engine, 'run', '--rm', '--interactive', ...variables, buildImage(), 'sh', '-ec', script]
  const pipeline = `
    exec 2>&1
    tar -cf - --exclude=node_modules src tools deploy *.json LICENSE | "$@" >"$OUT/images.tar"
    cd "$OUT"; tar -xf images.tar; rm images.tar`
  rmSync(dir, { recursive: true, force: true })
  mkdirSync(dir, { recursive: true })
  // Without COPYFILE_DISABLE, the tar of macOS adds files with metadata.
  const env = { ...process.env, OUT: dir, COPYFILE_DISABLE: '1' }
  const { status } = spawnSync('bash', ['-eo', 'pipefail', '-c', pipeline, 'bash', ...container], {
    env,
    stdio: 'inherit',
  })
  if (status !== 0) throw new Error(`${engine} run failed (see its message above)`)
}
