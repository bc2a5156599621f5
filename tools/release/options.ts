/** The command line of `npm run release`. */
import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { parseRegistry } from '../../src/install/index.ts'

const FORM = 'npm run release -- --registry HOST/PATH [--url URL] [--key KEY] [--out FOLDER] [--plain-http]'

export const USAGE = `usage: ${FORM}

Builds the version of package.json, pushes its images and its chart, and writes its files.

  --registry HOST/PATH  where images and chart go, such as registry.example.com/metallb-ts
  --url URL             where you will put the files: the krew manifest and the printed commands name it
  --key KEY             signs images, chart and checksums with cosign: a file, or what else its --key takes
  --out FOLDER          where the files go (default: build/release)
  --plain-http          for a registry without TLS, or with a certificate that cannot be verified`

export interface Options {
  readonly registry: string
  readonly url: string | undefined
  readonly key: string | undefined
  /** An absolute path. */
  readonly out: string
  readonly isPlainHttp: boolean
}

/** Throws what is wrong. Relative paths count from `folder`, where the user is. */
export function parseOptions(args: string[], folder: string): Options {
  const { values } = parseArgs({
    args,
    options: {
      registry: { type: 'string' },
      url: { type: 'string' },
      key: { type: 'string' },
      out: { type: 'string' },
      'plain-http': { type: 'boolean', default: false },
    },
  })
  if (!values.registry) throw new Error('--registry is missing')
  const registry = parseRegistry(values.registry)
  const url = values.url?.replace(/\/+$/, '')
  if (url !== undefined && !/^https?:\/\/\S+$/.test(url))
    throw new Error(`--url ${url}: must begin with https:// or http://`)
  return {
    registry,
    url,
    key: values.key === undefined ? undefined : keyOf(values.key, folder),
    out: values.out === undefined ? resolve('build/release') : resolve(folder, values.out),
    isPlainHttp: values['plain-http'],
  }
}

function keyOf(key: string, folder: string): string {
  if (/^\w+:/.test(key)) return key
  const file = resolve(folder, key)
  if (key === '' || !existsSync(file)) throw new Error(`--key ${key}: there is no such file`)
  return file
}
