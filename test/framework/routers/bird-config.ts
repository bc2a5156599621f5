/** Writes the configuration of BIRD 2. */

type Family = 'ipv4' | 'ipv6'

export interface BirdSession {
  readonly name: string
  /** BIRD's end, as in `192.168.10.1 as 64513`. The address may be absent. */
  readonly local: string
  /** The other end, as in `192.168.10.11 as 64512` or `range 192.168.10.0/24 as 64512`. */
  readonly neighbor: string
  /** Default: IPv4. */
  readonly families?: readonly Family[]
  /** Default: all. */
  readonly imports?: 'all' | 'none'
  /** Whether BIRD opens connections. Otherwise it only accepts them. */
  readonly dials?: boolean
  readonly password?: string
  readonly bfd?: boolean
  /** The longest pause after an error. Default: 2. */
  readonly maxErrorWaitSeconds?: number
  /** Further statements for the session. */
  readonly options?: readonly Statement[]
  /** Further statements for each family. */
  readonly familyOptions?: Readonly<Partial<Record<Family, readonly Statement[]>>>
}

export interface BirdConfig {
  readonly routerId: string
  readonly sessions: readonly BirdSession[]
  /** The families whose routes go into the kernel. */
  readonly forwards?: readonly Family[]
  /** Whether the kernel gets all paths of a route. Default: true. */
  readonly multipath?: boolean
  /** The interface is eth0 by default. */
  readonly bfd?: { readonly intervalMs: number; readonly multiplier: number; readonly on?: string }
  readonly defaultGateway?: string
  readonly logFile?: string
}

/** Without its semicolon. What is not a string is left out. */
type Statement = string | false | undefined

export function buildBirdConfig(config: BirdConfig): string {
  const { routerId, sessions, forwards = [], multipath = true, bfd, defaultGateway, logFile } = config
  const lines = [
    logFile && `log "${logFile}" all;`,
    `router id ${routerId};`,
    'protocol device {}',
    bfd && bfdProtocol(bfd),
    defaultGateway && `protocol static { ipv4; route 0.0.0.0/0 via ${defaultGateway}; }`,
    ...forwards.map(family => `protocol kernel ${block([multipath && 'merge paths on', `${family} { export all; }`])}`),
    ...sessions.map(bgpProtocol),
  ]
  return `${lines.filter(Boolean).join('\n')}\n`
}

function bfdProtocol({ intervalMs, multiplier, on = 'eth0' }: NonNullable<BirdConfig['bfd']>): string {
  return `protocol bfd { interface "${on}" { interval ${intervalMs} ms; multiplier ${multiplier}; }; }`
}

function bgpProtocol(session: BirdSession): string {
  const { families = ['ipv4'], imports = 'all', maxErrorWaitSeconds = 2, options = [], familyOptions } = session
  const channel = (family: Family) =>
    `${family} ${block([`import ${imports}`, 'export none', ...(familyOptions?.[family] ?? [])])}`
  return `protocol bgp ${session.name} ${block([
    `local ${session.local}`,
    `neighbor ${session.neighbor}`,
    ...(session.dials ? ['connect delay time 1', 'connect retry time 1'] : ['passive on']),
    session.password && `password "${session.password}"`,
    session.bfd && 'bfd on',
    `error wait time 1, ${maxErrorWaitSeconds}`,
    ...options,
    ...families.map(channel),
  ])}`
}

function block(statements: readonly Statement[]): string {
  return `{ ${statements.filter(Boolean).join('; ')}; }`
}
