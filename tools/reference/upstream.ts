/** The names that upstream has too. test/contract/repository/reference.test.ts checks that none of them is lost. */
import { code } from './markdown.ts'

const words = (text: string) => text.trim().split(/\s+/)

export const UPSTREAM = {
  flags: words(`
    port namespace log-level pod-name health-probe-port lb-class kubeconfig pprof-bind-address metrics-cert-dir
    tls-min-version tls-cipher-suites tls-curve-preferences
    ml-secret-name deployment webhook-mode webhook-secret webhook-http2 cert-dir cert-service-name disable-cert-rotation
    node-name host ml-bindaddr ml-bindport ml-labels ml-secret-key-path ml-wan-config ignore-exclude-lb
    gratuitous-arp-interval bgp-debounce-timeout frrk8s-namespace frrk8s-secret-passthrough
  `).map(name => `--${name}`),
  annotations: words(`
    address-pool loadBalancerIPs allow-shared-ip ip-allocated-from-pool
    node service-name service-namespace component-type node-name
  `).map(name => `metallb.io/${name}`),
  metrics: words(`
    metallb_allocator_addresses_total metallb_allocator_ipv4_addresses_total metallb_allocator_ipv6_addresses_total
    metallb_allocator_addresses_in_use_total metallb_allocator_services_allocated_total
    metallb_allocator_ipv4_addresses_in_use_total metallb_allocator_ipv6_addresses_in_use_total
    metallb_k8s_client_updates_total metallb_k8s_client_update_errors_total
    metallb_k8s_client_config_loaded_bool metallb_k8s_client_config_stale_bool
    metallb_speaker_announced
    metallb_layer2_requests_received metallb_layer2_responses_sent metallb_layer2_gratuitous_sent
    metallb_bgp_session_up metallb_bgp_announced_prefixes_total metallb_bgp_pending_prefixes_total
    metallb_bgp_opens_sent metallb_bgp_opens_received metallb_bgp_updates_total metallb_bgp_updates_total_received
    metallb_bgp_keepalives_sent metallb_bgp_keepalives_received metallb_bgp_notifications_sent
    metallb_bgp_route_refresh_sent metallb_bgp_total_sent metallb_bgp_total_received
    metallb_bfd_session_up metallb_bfd_session_up_events metallb_bfd_session_down_events metallb_bfd_zebra_notifications
    metallb_bfd_control_packet_input metallb_bfd_control_packet_output
    metallb_bfd_echo_packet_input metallb_bfd_echo_packet_output
    rest_client_requests_total process_cpu_seconds_total process_start_time_seconds process_resident_memory_bytes
    process_open_fds process_max_fds
  `),
}

export const ADDED = '† marks what upstream MetalLB does not have.'

const ALL = new Set(Object.values(UPSTREAM).flat())

/** The name as code, with † if upstream lacks it. */
export const marked = (name: string) => (ALL.has(name) ? code(name) : `${code(name)} †`)
