/**
 * Simulated speakers, which make three real ones see a large cluster. They take part in memberlist and heartbeats, and
 * win elections. They announce nothing, use no API server and send nothing to each other.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { type Host, inside, ip } from '../../src/lab/index.ts'

export interface Speaker {
  readonly name: string
  readonly address: string
}

export interface Setup {
  readonly real: readonly Speaker[]
  readonly keyDirectory: string
  /** They act as upstream's speakers: another key, no meta and no heartbeats. */
  readonly isUpstream: boolean
}

export const extraSpeaker = (n: number): Speaker => ({
  name: `extra${n}`,
  address: `10.250.${1 + (n >> 8)}.${n & 0xff}`,
})

/** One process on the router, which ends with this one. */
export class ExtraSpeakers {
  readonly #child: ChildProcess

  static async start({ netns }: Host, setup: Setup): Promise<ExtraSpeakers> {
    await ip(netns, ['route add local 10.250.0.0/16 dev lo'])
    const [program = '', ...args] = [...inside(netns), process.execPath, join(import.meta.dirname, 'main.ts')]
    // Linux shares CPU time by sessions, and a delay of this process looks like the failure of many nodes.
    const child = spawn(program, [...args, JSON.stringify(setup)], {
      detached: true,
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    })
    child.on('exit', code => {
      if (code) throw new Error('the simulated speakers have failed')
    })
    await once(child, 'message')
    return new ExtraSpeakers(child)
  }

  private constructor(child: ChildProcess) {
    this.#child = child
  }

  add(speaker: Speaker): void {
    this.#child.send(speaker)
  }

  stop(): void {
    this.#child.kill()
  }
}
