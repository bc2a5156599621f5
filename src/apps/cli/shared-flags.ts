/** Flags that several commands have. */
import type { Flags } from './command.ts'

export const FILES = {
  file: {
    type: 'string',
    short: 'f',
    multiple: true,
    value: 'FILE|DIR|-',
    help: 'YAML or JSON files, directories, or - for standard input',
  },
} as const satisfies Flags

export const OUTPUT = {
  output: {
    type: 'string',
    short: 'o',
    default: 'text',
    choices: ['text', 'json'],
    help: 'output format, also of errors',
  },
} as const satisfies Flags

export const CLUSTER = {
  kubeconfig: { type: 'string', value: 'FILE', help: 'kubeconfig file (default: as kubectl)', isForConnection: true },
  context: {
    type: 'string',
    value: 'NAME',
    help: 'context of the kubeconfig (default: the current one)',
    isForConnection: true,
  },
} as const satisfies Flags

export const INSTALLATION = {
  'metallb-namespace': {
    type: 'string',
    value: 'NAME',
    help: 'namespace of MetalLB (default: where speakers run, or metallb-system)',
    isForConnection: true,
  },
} as const satisfies Flags

/** For commands without another use of `--namespace`. */
export const INSTALLATION_ONLY = {
  namespace: { ...INSTALLATION['metallb-namespace'], short: 'n' },
  'metallb-namespace': { type: 'string', value: 'NAME', help: 'same as --namespace', isForConnection: true },
} as const satisfies Flags

export const SPEAKERS = {
  port: {
    type: 'string',
    value: 'NUMBER',
    help: 'metrics port of the speakers (default: --port of their Pods)',
    isForConnection: true,
  },
  'speaker-ca': {
    type: 'string',
    value: 'FILE',
    help: "CA certificate for the speakers' certificates",
    isForConnection: true,
  },
  'insecure-skip-speaker-tls-verify': {
    type: 'boolean',
    default: false,
    help: 'accept any certificate; your token may reach a wrong server',
    isForConnection: true,
  },
} as const satisfies Flags
