/** What deploy/image/Dockerfile says of the images, beside their files. */
import { readFileSync } from 'node:fs'

/** As the configuration of an OCI image names them. */
export interface ImageConfig {
  readonly User?: string
  readonly Env?: readonly string[]
  readonly Entrypoint?: readonly string[]
  readonly Labels: Readonly<Record<string, string>>
}

const DOCKERFILE = 'deploy/image/Dockerfile'

/** The image in which the build runs. Podman needs its full name. */
export function buildImage(): string {
  const [, name] = readFileSync(DOCKERFILE, 'utf8').match(/^FROM (\S+) AS build$/m)!
  return `docker.io/library/${name}`
}

/** The images by name. `args` replace `$NAME` in labels. */
export function readImages(args: Readonly<Record<string, string>> = {}): Map<string, ImageConfig> {
  const stages = new Map<string, ImageConfig>()
  let stage = ''
  for (const line of readFileSync(DOCKERFILE, 'utf8').replaceAll('\\\n', '').split('\n')) {
    const [, instruction, rest = ''] = line.match(/^(FROM|ENV|USER|ENTRYPOINT|LABEL) +(.*)$/) ?? []
    const config = stages.get(stage) ?? { Labels: {} }
    if (instruction === 'FROM') {
      const [, base = '', name = ''] = rest.match(/(\S+) AS (\S+)$/) ?? []
      stage = name
      stages.set(name, stages.get(base) ?? { Labels: {} })
    } else if (instruction === 'ENV') stages.set(stage, { ...config, Env: [rest.replaceAll('"', '')] })
    else if (instruction === 'USER') stages.set(stage, { ...config, User: rest })
    else if (instruction === 'ENTRYPOINT') stages.set(stage, { ...config, Entrypoint: JSON.parse(rest) })
    else if (instruction === 'LABEL') {
      const [, name = '', value = ''] = rest.match(/^([\w.]+)="(.*)"$/) ?? []
      const Labels = { ...config.Labels, [name]: value.replace(/\$(\w+)/g, (_, arg) => args[arg] ?? '') }
      stages.set(stage, { ...config, Labels })
    }
  }
  return new Map([...stages].filter(([, { Entrypoint }]) => Entrypoint !== undefined))
}
