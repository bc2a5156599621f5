/** Debian's dnsmasq or Kea on a machine of a lab. They only ever run in that machine's network namespace. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Host, waitFor } from '../../../src/lab/index.ts'
import { Daemons } from '../daemon.ts'
import { KEA } from '../programs.ts'

export const SERVERS = ['dnsmasq', 'kea'] as const
export type ServerKind = (typeof SERVERS)[number]

export interface ServerSettings {
  /** The last bytes of the first and the last address. */
  readonly range: readonly [number, number]
  /** dnsmasq grants at least 120. */
  readonly leaseSeconds?: number
  readonly renewSeconds?: number
  readonly rebindSeconds?: number
  /** False: it stays silent about a lease that it does not know. Default true. */
  readonly authoritative?: boolean
  /** The server ignores client identifiers. */
  readonly byMac?: boolean
  /** dnsmasq pings an address before it offers it, as it does by default. That takes 3 s each time. */
  readonly pings?: boolean
  /** An address for the client with this identifier. */
  readonly reservation?: { readonly clientId: string; readonly address: string }
  /** Further arguments of dnsmasq. */
  readonly flags?: readonly string[]
}

export interface ServerLease {
  readonly address: string
  readonly clientId: string
  readonly hostName: string
  readonly expiresAt: number
}

export const lan = (host: number) => `192.168.10.${host}`

export class DhcpServer {
  readonly kind: ServerKind
  readonly leaseFile: string
  readonly #daemons: Daemons

  constructor(kind: ServerKind, host: Host) {
    this.kind = kind
    this.#daemons = new Daemons(host.netns)
    this.leaseFile = join(this.#daemons.dir, 'leases')
  }

  /** Keeps the leases of the run before. */
  async start(settings: ServerSettings): Promise<void> {
    await this.kill()
    this.#daemons.spawn(this.kind === 'kea' ? this.#kea(settings) : this.#dnsmasq(settings))
    await waitFor(async () => (await this.#daemons.output(['ss', '-lun'])).includes(':67 '), `${this.kind} to listen`)
  }

  kill(): Promise<void> {
    return this.#daemons.kill()
  }

  stop(): Promise<void> {
    return this.#daemons.stop()
  }

  /** The leases that have not ended, from the server's own file. */
  leases(): ServerLease[] {
    const lines = existsSync(this.leaseFile) ? readFileSync(this.leaseFile, 'utf8').split('\n').slice(0, -1) : []
    // Kea appends a line for each change, below a heading.
    const all = this.kind === 'kea' ? lines.slice(1).map(keaLease) : lines.map(dnsmasqLease)
    const latest = new Map(all.map(lease => [lease.address, lease]))
    return [...latest.values()].filter(({ expiresAt, clientId }) => expiresAt > Date.now() && clientId !== '')
  }

  #dnsmasq(settings: ServerSettings): string[] {
    const { range, leaseSeconds = 120, renewSeconds, byMac, pings, reservation, flags = [] } = settings
    const { rebindSeconds, authoritative = true } = settings
    return [
      'dnsmasq',
      '--no-daemon',
      '--conf-file=/dev/null',
      '--port=0',
      '--interface=eth0',
      ...(authoritative ? ['--dhcp-authoritative'] : []),
      `--dhcp-leasefile=${this.leaseFile}`,
      `--dhcp-range=${range.map(lan).join()},${leaseSeconds}`,
      ...(renewSeconds === undefined ? [] : [`--dhcp-option=option:T1,${renewSeconds}`]),
      ...(rebindSeconds === undefined ? [] : [`--dhcp-option=option:T2,${rebindSeconds}`]),
      ...(reservation ? [`--dhcp-host=id:${hexOf(reservation.clientId)},${reservation.address}`] : []),
      ...(byMac ? ['--dhcp-ignore-clid'] : []),
      ...(pings ? [] : ['--no-ping']),
      ...flags,
    ]
  }

  #kea(settings: ServerSettings): string[] {
    const { range, leaseSeconds = 120, renewSeconds, rebindSeconds, byMac = false, reservation } = settings
    const { dir } = this.#daemons
    const reservations = reservation && [
      { 'client-id': hexOf(reservation.clientId), 'ip-address': reservation.address },
    ]
    const Dhcp4 = {
      'interfaces-config': { interfaces: ['eth0'] },
      'lease-database': { type: 'memfile', name: this.leaseFile, 'lfc-interval': 0 },
      'valid-lifetime': leaseSeconds,
      'renew-timer': renewSeconds,
      'rebind-timer': rebindSeconds,
      'match-client-id': !byMac,
      authoritative: settings.authoritative ?? true,
      subnet4: [{ id: 1, subnet: `${lan(0)}/24`, pools: [{ pool: range.map(lan).join('-') }], reservations }],
    }
    writeFileSync(join(dir, 'kea.json'), JSON.stringify({ Dhcp4 }))
    const folders = ['PIDFILE', 'LOCKFILE', 'DHCP_DATA'].map(name => `KEA_${name}_DIR=${dir}`)
    return ['env', ...folders, KEA, '-c', join(dir, 'kea.json')]
  }
}

function dnsmasqLease(line: string): ServerLease {
  const [expires, , address = '', hostName = '', clientId = ''] = line.split(' ')
  return { address, hostName, clientId: identifierOf(clientId), expiresAt: Number(expires) * 1000 }
}

function keaLease(line: string): ServerLease {
  const [address = '', , clientId = '', lifetime, expires, , , , hostName = ''] = line.split(',')
  return {
    address,
    hostName,
    clientId: identifierOf(clientId),
    expiresAt: lifetime === '0' ? 0 : Number(expires) * 1000,
  }
}

function hexOf(clientId: string): string {
  return Buffer.from(`\0${clientId}`).toString('hex').match(/../g)!.join(':')
}

/** `00:6d:65…` as text. A server that ignores identifiers has `*`, and a declined address has none. */
function identifierOf(hex: string): string {
  return hex.includes(':') ? Buffer.from(hex.replaceAll(':', ''), 'hex').subarray(1).toString() : hex
}
