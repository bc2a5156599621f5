/** Signs with cosign 3, which reads the key's password from COSIGN_PASSWORD. */
import { must } from '../../src/lab/index.ts'

/** By default cosign enters each signature into Sigstore's public log, with the names of private images. */
const WITHOUT_SIGSTORE = ['--use-signing-config=false', '--tlog-upload=false', '--yes']

/** Rejects if cosign is missing or cannot open the key. */
export async function checkKey(key: string): Promise<void> {
  await must(['cosign', 'public-key', `--key=${key}`]).catch(({ message }: Error) => {
    throw new Error(`${message}\n--key needs cosign 3, and the key's password in COSIGN_PASSWORD.`)
  })
}

/** The signatures go to the registry, beside the images. */
export async function signImages(key: string, references: readonly string[], isPlainHttp: boolean): Promise<void> {
  const transport = isPlainHttp ? ['--allow-http-registry', '--allow-insecure-registry'] : []
  await must(['cosign', 'sign', `--key=${key}`, ...WITHOUT_SIGSTORE, ...transport, ...references])
}

export async function signFile(key: string, file: string, signature: string): Promise<void> {
  await must(['cosign', 'sign-blob', `--key=${key}`, ...WITHOUT_SIGSTORE, `--bundle=${signature}`, file])
}
