// Forwards VIP:80 to POD:8080 on tc, past netfilter, as a CNI that replaces kube-proxy does. It keeps no state, so it
// translates all that the Pod sends from that port to other hosts of the LAN.
// Defines: VIP, POD and NODE as numbers, UPLINK and PODLINK as interface indexes, PODMAC as six numbers.
#include <linux/bpf.h>
#include <linux/pkt_cls.h>

#define INLINE static inline __attribute__((always_inline))

// Offsets in an Ethernet frame with IPv4 and TCP.
enum { PROTOCOL = 23, IP_SUM = 24, SOURCE = 26, DESTINATION = 30, SOURCE_PORT = 34, PORT = 36, TCP_SUM = 50 };

static long (*load)(void *, int, void *, int) = (void *)BPF_FUNC_skb_load_bytes;
static long (*store)(void *, int, void *, int, long) = (void *)BPF_FUNC_skb_store_bytes;
static long (*update_ip_sum)(void *, int, long, long, long) = (void *)BPF_FUNC_l3_csum_replace;
static long (*update_tcp_sum)(void *, int, long, long, long) = (void *)BPF_FUNC_l4_csum_replace;
static long (*redirect_neigh)(int, void *, int, long) = (void *)BPF_FUNC_redirect_neigh;
static long (*redirect_peer)(int, long) = (void *)BPF_FUNC_redirect_peer;

INLINE __u32 number_at(void *skb, int at, int bytes) {
  __u32 value = 0;
  load(skb, at, &value, bytes);
  return __builtin_bswap32(value) >> (32 - 8 * bytes);
}

INLINE void replace(void *skb, int at, int bytes, __u32 number) {
  __u32 before = 0, after = __builtin_bswap32(number << (32 - 8 * bytes));
  load(skb, at, &before, bytes);
  update_tcp_sum(skb, TCP_SUM, before, after, bytes == 4 ? BPF_F_PSEUDO_HDR | 4 : 2);
  if (bytes == 4) update_ip_sum(skb, IP_SUM, before, after, 4);
  store(skb, at, &after, bytes, 0);
}

__attribute__((section("request"))) int to_pod(void *skb) {
  __u8 mac[6] = {PODMAC};
  if (number_at(skb, PROTOCOL, 1) != 6 || number_at(skb, PORT, 2) != 80) return TC_ACT_OK;
  if (number_at(skb, DESTINATION, 4) != VIP) return TC_ACT_OK;
  replace(skb, DESTINATION, 4, POD);
  replace(skb, PORT, 2, 8080);
  store(skb, 0, mac, 6, 0);
  return redirect_peer(PODLINK, 0);
}

__attribute__((section("reply"))) int from_pod(void *skb) {
  __u32 client = number_at(skb, DESTINATION, 4);
  if (number_at(skb, PROTOCOL, 1) != 6 || number_at(skb, SOURCE_PORT, 2) != 8080) return TC_ACT_OK;
  if (client >> 8 != NODE >> 8 || client == NODE) return TC_ACT_OK;
  replace(skb, SOURCE, 4, VIP);
  replace(skb, SOURCE_PORT, 2, 80);
  return redirect_neigh(UPLINK, 0, 0, 0);
}

char LICENSE[] __attribute__((section("license"))) = "Apache-2.0";
