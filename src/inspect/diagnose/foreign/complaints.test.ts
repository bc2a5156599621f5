import assert from 'node:assert/strict'
import { test } from 'node:test'
import { remedyFor } from './complaints.ts'

const FORBIDDEN = 'Error creating: pods "web-1" is forbidden:'
const SANDBOX = 'Failed to create pod sandbox: rpc error: code = Unknown desc ='

const CASES: [complaint: string, remedy: RegExp][] = [
  ['nodes is forbidden: User "speaker" cannot list resource "nodes"', /bound to speaker allow "list" for nodes$/],
  ['Internal error occurred: failed calling webhook "check.example": EOF', /^repair the webhook check.example,/],
  ['admission webhook "check.example" denied the request: no', /^meet the rule of check.example,/],
  [`${FORBIDDEN} ValidatingAdmissionPolicy 'tags' with binding 'all' denied request`, /^meet the rule of tags,/],
  [`${FORBIDDEN} exceeded quota: small, requested: pods=1`, /^raise spec.hard of ResourceQuota small,/],
  [`${FORBIDDEN} failed quota: small: must specify limits.cpu for: web`, /limits.cpu, which ResourceQuota small wants/],
  [`${FORBIDDEN} maximum memory usage per Container is 64Mi, but limit is 1Gi`, /memory within 64Mi,/],
  [`${FORBIDDEN} error looking up service account a/b: serviceaccount "b" not found`, /^create the ServiceAccount b,/],
  [`${FORBIDDEN} pod rejected: RuntimeClass "gvisor" not found`, /^create the RuntimeClass gvisor,/],
  [`${SANDBOX} unable to get OCI runtime for sandbox "1f": no runtime for "runsc" is configured`, /handler runsc in/],
  [`${FORBIDDEN} no PriorityClass with name high was found`, /^create the PriorityClass high,/],
  ["couldn't find key url in ConfigMap default/web", /^add the key url to ConfigMap default\/web,/],
  ['MountVolume.SetUp failed for volume "key" : secret "memberlist" not found', /^create the Secret memberlist in/],
  ['MountVolume.SetUp failed for volume "www" : configmap "pages" not found', /^create the ConfigMap pages in/],
  ['0/3 nodes are available: persistentvolumeclaim "data" not found.', /^create the PersistentVolumeClaim data,/],
  ['hostPath type check failed: /srv/www is not a directory', /^create \/srv\/www on the node,/],
  ['exec: "htpd": executable file not found in $PATH', /an image that can run htpd$/],
  ['container has runAsNonRoot and image will run as root', /^set a numeric runAsUser/],
  [`${SANDBOX} failed to setup network for sandbox "1f": no IP addresses available in range set`, /^free addresses/],
  [`${SANDBOX} failed to setup network for sandbox "1f": plugin type="flannel" failed`, /^repair the CNI/],
  ['failed to list nodes: unable to verify the first certificate', /kube-root-ca.crt$/],
  ['list or watch failed: connect ECONNREFUSED 10.96.0.1:443', /^let the Pod reach 10.96.0.1:443:/],
]

for (const [complaint, remedy] of CASES)
  test(`the remedy for: ${complaint}`, () => assert.match(remedyFor(complaint) ?? '', remedy))

test('an unknown complaint has no remedy', () => assert.equal(remedyFor('the disk is full'), undefined))
