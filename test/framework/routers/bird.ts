import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { TcpAoKey } from '../../../src/core/config/index.ts'
import { waitFor } from '../../../src/lab/index.ts'
import { Daemons } from '../daemon.ts'
import { type BirdSession, buildBirdConfig } from './bird-config.ts'
import { inRelease } from './frr-releases.ts'
import { OURS, type Router, type RouterConfig, THEIRS } from './router.ts'

export const BIRD = '/usr/sbin/bird'

const AO_ALGORITHMS = { 'hmac-sha-1-96': 'hmac sha1', 'aes-128-cmac-96': 'cmac aes128' }

interface BirdOptions {
  readonly netns: string
  readonly config: string
  /** The root directory of the Debian whose BIRD runs. */
  readonly root?: string
}

/** BIRD 2 in a network namespace. */
export class Bird extends Daemons implements Router {
  readonly #config: string
  readonly #root: string

  constructor({ netns, config, root = '/' }: BirdOptions) {
    super(netns)
    this.#config = config
    this.#root = root
  }

  async start(): Promise<void> {
    const { dir } = this
    writeFileSync(join(dir, 'bird.conf'), this.#config)
    const argv = [BIRD, '-f', '-c', `${dir}/bird.conf`, '-s', `${dir}/bird.ctl`, '-P', `${dir}/bird.pid`]
    this.spawn(inRelease(this.#root, argv))
    await waitFor(async () => (await this.ask('show', 'status')).includes('up and running'), 'bird to answer')
  }

  async configure(config: string): Promise<void> {
    writeFileSync(join(this.dir, 'bird.conf'), config)
    await this.ask('configure')
  }

  async prefixes(family: 'ipv4' | 'ipv6'): Promise<string[]> {
    const text = await this.ask(
      'show',
      'route',
      'protocol',
      'speaker',
      'table',
      family === 'ipv4' ? 'master4' : 'master6',
    )
    return [...text.matchAll(/^(\S+\/\d+) +unicast/gm)].map(([, prefix]) => prefix!)
  }

  /** Requests all routes again (RFC 2918). */
  refresh(): Promise<string> {
    return this.ask('reload', 'in', 'speaker')
  }

  /** The output of birdc. */
  ask(...words: string[]): Promise<string> {
    return this.output(['birdc', '-s', `${this.dir}/bird.ctl`, ...words])
  }
}

export function birdRouter(router: RouterConfig, root = '/'): Bird {
  return new Bird({ netns: router.netns, config: birdConfig(router), root })
}

/** One neighbor and both families. */
export function birdConfig(router: RouterConfig): string {
  const { over, ourAsn, asn, password, gtsm, hops = 1, dials, bfd, addPath } = router
  const { us, them } = router.between ?? { us: OURS[over], them: THEIRS[over] }
  const addsPaths = addPath && 'add paths rx'
  const session: BirdSession = {
    name: 'speaker',
    local: `${them} as ${asn}`,
    neighbor: `${us} as ${ourAsn}`,
    families: ['ipv4', 'ipv6'],
    dials,
    password,
    bfd,
    options: [
      hops > 1 ? `multihop ${hops}` : 'direct',
      router.aoKeys && `authentication ao; keys { ${router.aoKeys.map(aoKey).join(' ')} }`,
      gtsm && 'ttl security on',
    ],
    familyOptions: { ipv4: ['extended next hop on', addsPaths], ipv6: [addsPaths] },
  }
  return buildBirdConfig({
    routerId: THEIRS.ipv4,
    sessions: [session],
    bfd: bfd ? { intervalMs: 50, multiplier: 3 } : undefined,
    defaultGateway: router.via,
  })
}

/** Our SendID is the router's RecvID (RFC 5925 section 3.1). */
function aoKey({ sendId, receiveId, secret, algorithm }: TcpAoKey, index: number): string {
  const ids = `send id ${receiveId}; recv id ${sendId};`
  return `key { ${ids} secret "${secret}"; algorithm ${AO_ALGORITHMS[algorithm]}; ${index === 0 ? 'preferred;' : ''} };`
}
