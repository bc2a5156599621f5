/** What the tables call each event and installation, for readers who do not know this test. */
import type { EventName } from './events.ts'
import type { Installation } from './results.ts'

export const INSTALLATION_TITLES: Readonly<Record<Installation, string>> = {
  upstream: 'upstream',
  default: 'ours without high availability',
  ha: 'ours with high availability',
}

export const EVENT_TITLES: Readonly<Record<EventName, string>> = {
  hang: 'A node hangs',
  'server-hang': 'The only server hangs',
  'kubeadm-reset': "A node's programs are killed",
  'k3s-killall': 'A node loses programs and rules',
  reboot: 'A node shuts down',
  'shutdown-evpn': 'A node shuts down, and the switch answers ARP for it',
  'power-loss': 'A node loses power',
  'server-power-loss': 'The only server loses power',
  'power-loss-all': 'All nodes lose power for 10 s',
  'link-flap': 'A link is down for 2 s',
  'long-link-flap': 'A link is down for 3.5 s',
  pause: 'A node pauses for 3 s',
  'pause-reused-ports': 'A node pauses for 3 s, and a client reuses its ports',
  pauses: 'Each node pauses for 3 s in turn',
  'long-pause': 'A node pauses for 6 s',
  cut: 'A node is cut off for 15 s, with its link up',
  'cannot-send': 'A node cannot send for 20 s',
  'cannot-receive': 'A node cannot receive for 20 s',
  'pauses-after-cut': 'A node cannot send for 20 s, and 35 s later each node pauses for 2 s',
  'filtered-pause': 'A node cannot receive heartbeats, and pauses for 3 s',
  'half-deaf-pause': 'A node cannot hear two others, and pauses for 3 s',
  'link-loss': 'A link stays down',
  'switch-reboot': 'The switch is off for 20 s',
  'router-reboot': 'The router is off for 40 s',
  'frozen-speaker': 'A speaker freezes',
  'speaker-stall': 'A speaker stalls for 3 s',
  rollout: 'The speakers are updated',
  'restart-reused-ports': 'A speaker restarts, and a client reuses its ports',
  'rollout-new-clients': 'New clients arrive during an update',
  drain: 'kubectl drains a node',
  'delete-node': 'A Node object is deleted',
  'kubelet-restart': 'kubelet and kube-proxy restart',
  'api-restart': 'The API server restarts',
  'cpu-shortage': 'A node is short of CPU time',
}
