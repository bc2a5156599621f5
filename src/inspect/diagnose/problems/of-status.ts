/** Problems of the cluster as a whole. `metallbctl status` finds them in its own tables. */
import { GUIDE, type Problem } from '../problem.ts'

function problem<Code extends string>(code: Code, anchor: Problem['anchor'], seen: string): Problem<Code> {
  return { code, check: 'overview', anchor, seen: `${seen} (only \`metallbctl status\`)` }
}

export const OF_STATUS = {
  installation: [
    problem('apiServerLost', GUIDE.running, 'the API server is unreachable, and the last known state is shown'),
    problem('notPermitted', GUIDE.permissions, 'the user may not list a kind'),
    problem('podsUnknown', GUIDE.running, 'the Pods of MetalLB are not known'),
    problem('webhookMissing', GUIDE.running, 'the controller serves webhooks, and no configuration calls them'),
    problem('serviceAccountMissing', GUIDE.running, 'the ServiceAccount of a Pod of MetalLB does not exist'),
    problem('roleMissing', GUIDE.running, 'a Pod of MetalLB is denied what one of its Roles should allow'),
    problem('nodeAgentMissing', GUIDE.running, 'a node lacks the node agent that its speaker or a DaemonSet asks for'),
    problem('speakerLost', GUIDE.running, 'no other speaker hears one that Kubernetes still shows as ready'),
  ],
  allocation: [
    problem('noPool', GUIDE.address, 'there is no IPAddressPool'),
    problem('poolFull', GUIDE.address, 'a pool of several addresses has none left'),
    problem('poolNearlyFull', GUIDE.address, '90 % of a pool are in use'),
    problem('waitingForPool', GUIDE.address, 'Services keep the addresses of a deleted pool for a grace period'),
    problem('prefix', GUIDE.address, 'it is not known whether the nodes hear the prefix of a pool'),
  ],
  announcement: [
    problem('announcersUnknown', GUIDE.announcing, 'the status objects of a Service cannot be read'),
    problem('nodeCheckBlocked', GUIDE.layer2, 'running nodes do not answer a check that an enabled option needs'),
    problem('ownerOffNetwork', GUIDE.layer2, 'the announcing node reports no link in the subnet of the address'),
  ],
  bgp: [
    problem('peerWithoutSession', GUIDE.bgp, 'no node has a session with a BGPPeer'),
    problem('duplicatePeer', GUIDE.bgp, 'an older BGPPeer has the same session on a node'),
  ],
}
