/**
 * Masks FRR's configuration, and what FRR says about it. Its daemons have too many commands with keys to list them, so
 * only the lines listed here stay.
 */
import { nearestName } from '../../../core/text/nearest.ts'

export const REDACTED = '<redacted>'

/** In these patterns `N` stands for a number, `ADDRESS` for an address or a prefix, and `NAME` for any word. */
function anyOf(...patterns: string[]): RegExp {
  const source = patterns
    .join('|')
    .replace(/\bN\b/g, '\\d+')
    .replaceAll('ADDRESS', '[\\da-f]*[.:][\\da-f.:]+(/\\d+)?')
    .replaceAll('NAME', '\\S+')
  return new RegExp(`^(${source})$`)
}

const COMMAND = anyOf(
  '|!|end|exit|exit-address-family|exit-vrf|line vty|service integrated-vtysh-config',
  'frr (version|defaults) NAME|hostname NAME|log (stdout|syslog|file NAME)( [a-z]+)?|log timestamp precision N',
  'debug (zebra|bgp|bfd) [a-z-]+( in| out)?|ip(v6)? (forwarding|nht resolve-via-default)',
  'router bgp N( vrf NAME)?|vrf NAME|interface NAME|address-family ipv[46] unicast|network ADDRESS',
  'bgp (ebgp-requires-policy|network import-check|default ipv4-unicast|router-id ADDRESS|log-neighbor-changes)',
  'bgp (graceful-restart( preserve-fw-state)?|long-lived-graceful-restart stale-time N)|maximum-paths N',
  'neighbor NAME (interface )?remote-as (N|internal|external)|neighbor NAME local-as N( no-prepend)?( replace-as)?',
  'neighbor NAME (activate|shutdown|passive|graceful-restart|disable-connected-check' +
    '|bfd( profile NAME)?|route-map NAME (in|out))',
  'neighbor NAME (ebgp-multihop( N)?|ttl-security hops N|port N' +
    '|timers (N|connect) N|update-source NAME|local-role [a-z-]+)',
  'ip(v6)? prefix-list NAME( seq N)? (permit|deny) (any|ADDRESS)( (le|ge) N)*',
  'route-map NAME (permit|deny) N|match ip(v6)? address prefix-list NAME|on-match next',
  'set (local-preference|metric|extcommunity bandwidth) N|set as-path prepend( N)+',
  'set (large-)?community( N(:N)+)+( additive)?',
  'bfd|profile NAME|(echo )?(receive|transmit)-interval N|detect-multiplier N|minimum-ttl N|echo-mode|passive-mode',
)

/** Whole lines of the reloader (deploy/image/frr-reloader.sh), of frr-k8s and of FRR that quote nothing. */
const MESSAGE = anyOf(
  'success|the log of the reloader says why|\\(FRR NAME\\)|PID is: N, writing to NAME',
  'Caught SIGHUP and acquired lock! Reloading FRR\\.\\.|Caught an exit signal\\.\\.',
  'Checking the configuration file syntax|Applying the configuration file|FRR routes updated successfully!',
  '(Syntax error spotted: aborting\\.\\.|Failed to fully apply configuration file' +
    '|FRR reloaded successfully!) N seconds',
  '% (Specify remote-as or peer-group commands first|Create the peer-group or interface first|Configuration failed\\.)',
)

/** What comes before a line of the configuration where FRR quotes it. */
const COMPLAINT = /^(line \d+: )?% (Unknown command|Command incomplete|Ambiguous command)(\[\d+\])?: /

/** The log of a daemon: `2026/01/01 10:00:00 BGP: [M59KS-A3ZXZ] …`. These daemons have no keys but BGP's passwords. */
const DAEMON_LOG = /^[\d/]+ [\d:.]+ (\w+: )?(BGP|BFD|ZEBRA|STATIC|WATCHFRR): \[\w{5}-\w{5}\]/
/** The daemons quote commands when they log or refuse them, and as paths of their data model. */
const ABOUT_COMMANDS = /vty|command|config|line|\/frr-|passw|key|secret|auth/i

export function isHarmlessCommand(line: string): boolean {
  return COMMAND.test(line.trim().replace(/\s+/g, ' ').replace(/^no /, ''))
}

/** Of a line that is not harmless, only the indentation and the neighbor stay. */
export function maskConfiguration(text: string): string {
  const mask = (line: string) => `${/^\s*(neighbor \S+ (password )?)?/.exec(line)![0]}${REDACTED}`
  return eachLine(text, line => (isHarmlessCommand(line) ? line : mask(line)))
}

/** For what FRR's programs print, which may quote any line of the configuration. */
export function maskOutput(text: string): string {
  return eachLine(text, line => {
    if (MESSAGE.test(line.trim())) return line
    const daemon = DAEMON_LOG.exec(line)?.[0]
    if (daemon !== undefined) return ABOUT_COMMANDS.test(line.slice(daemon.length)) ? `${daemon} ${REDACTED}` : line
    const complaint = COMPLAINT.exec(line)?.[0]
    return complaint === undefined ? maskConfiguration(line) : complaint + maskRefusedLine(line.slice(complaint.length))
  })
}

const LONG_WORDS = /[a-z][a-z-]{4,}/g
const KEYWORDS = [...new Set(COMMAND.source.match(LONG_WORDS))]

/** A line also stays if it would be harmless without its typing errors, such as `neighbour`. */
export function maskRefusedLine(line: string): string {
  const meant = line.replace(LONG_WORDS, word => nearestName(word, KEYWORDS) ?? word)
  return isHarmlessCommand(meant) ? line : maskConfiguration(line)
}

/** Says where to read a text that has lost something by masking. */
export function withSource(masked: string, source: string): string {
  return masked.includes(REDACTED) ? `${masked} (see ${source})` : masked
}

function eachLine(text: string, change: (line: string) => string): string {
  return text.split('\n').map(change).join('\n')
}
