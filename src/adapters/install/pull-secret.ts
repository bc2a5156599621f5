/** Reads the login that `docker login` or `skopeo login` has stored. */
import { existsSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { exec } from './programs.ts'

interface AuthFile {
  readonly auths?: Record<string, { auth?: string }>
  readonly credHelpers?: Record<string, string>
  readonly credsStore?: string
}

const base64 = (text: string) => Buffer.from(text).toString('base64')

/** It has the login for this host, and for no other. */
export async function dockerConfigFor(host: string, files = authFiles()): Promise<string> {
  for (const file of files.filter(existsSync)) {
    const auth = await loginIn(JSON.parse(readFileSync(file, 'utf8')), host)
    if (auth !== undefined) return base64(JSON.stringify({ auths: { [host]: { auth } } }))
  }
  throw new Error(`--pull-secret: no login for ${host} is stored. Run: skopeo login ${host}`)
}

/** In the order in which skopeo reads them. */
function authFiles(): string[] {
  const { REGISTRY_AUTH_FILE, XDG_RUNTIME_DIR, XDG_CONFIG_HOME, DOCKER_CONFIG } = process.env
  if (REGISTRY_AUTH_FILE) return [REGISTRY_AUTH_FILE]
  return [
    XDG_RUNTIME_DIR ? `${XDG_RUNTIME_DIR}/containers/auth.json` : `/run/containers/${process.getuid?.()}/auth.json`,
    `${XDG_CONFIG_HOME ?? `${homedir()}/.config`}/containers/auth.json`,
    `${DOCKER_CONFIG ?? `${homedir()}/.docker`}/config.json`,
  ]
}

/** `USER:PASSWORD` in base64. Docker Desktop keeps it in a credential helper. */
async function loginIn({ auths = {}, credHelpers = {}, credsStore }: AuthFile, host: string) {
  const key = host === 'docker.io' && !(host in auths) ? 'https://index.docker.io/v1/' : host
  if (auths[key]?.auth) return auths[key].auth
  const helper = credHelpers[key] ?? (key in auths ? credsStore : undefined)
  if (helper === undefined) return undefined
  const { Username, Secret } = JSON.parse(await exec([`docker-credential-${helper}`, 'get'], { input: key }))
  return base64(`${Username}:${Secret}`)
}
